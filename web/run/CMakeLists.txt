orrery_room(PRECOMPILED <imgui_internal.h> DEPS web/ui sim/grpc sim/scenario sim/k8s/view third_party::zlib)
