orrery_room(DEPS engine/sync sim/yaml third_party::yaml)
if(NOT ORRERY_BORROW)
  target_link_libraries(sim_json PRIVATE third_party::fmt)
endif()
