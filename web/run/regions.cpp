#include "web/run/regions.h"

#include <vector>

namespace web {

std::shared_ptr<engine::Region> lend_region(const sim::scenario::Scenario& scenario) {
  constexpr size_t kMachinesMax = 32;
  static std::vector<std::shared_ptr<engine::Region>> all;
  if (scenario.topology.nodes.size() > kMachinesMax) return nullptr;
  for (const std::shared_ptr<engine::Region>& region : all) {
    if (region.use_count() == 1) return region;
  }
  return all.emplace_back(std::make_shared<engine::Region>());
}

}  // namespace web
