orrery_room(COLD PRECOMPILED <fmt/format.h> <imgui_internal.h> DEPS web/run)
