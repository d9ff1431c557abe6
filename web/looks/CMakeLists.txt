orrery_room(COLD PRECOMPILED web/app DEPS web/app)
