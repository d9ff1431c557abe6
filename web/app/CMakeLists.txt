orrery_room(COLD PRECOMPILED <imgui_internal.h> DEPS web/run)
