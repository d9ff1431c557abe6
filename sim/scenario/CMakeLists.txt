# Each folder of assets/scenarios that has a scenario.yaml is one of the gallery.
set(assets "${orrery_SOURCE_DIR}/assets")
file(GLOB scenarios CONFIGURE_DEPENDS "${assets}/scenarios/*/*/scenario.yaml")
orrery_embed(scenarios BASE "${assets}/scenarios" FILES ${scenarios})
orrery_embed(schema BASE "${assets}" FILES "${assets}/scenario.schema.json")

orrery_room(COLD
  DEPS engine/timeline engine/view sim/k8s/view sim/programs scenarios schema
       third_party::fmt third_party::json
)
