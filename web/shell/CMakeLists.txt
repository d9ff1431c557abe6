orrery_room(COLD PRECOMPILED web/app DEPS web/stages web/panels)
