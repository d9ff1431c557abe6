// sim/k8s/view/gist.h: a change of an object in the words that people would use.
//
//   "web-k8rtd was given to node-2", "Deployment web wants 5 instead of 3"

#pragma once

#include <string>

namespace sim::k8s {
struct StoreEvent;
}

namespace sim::k8s::view {

struct Gist {
  std::string words;
  /// Nothing that matters is left out, so that nobody needs the fields that differ.
  bool says_all = true;
  /// More than bookkeeping.
  bool is_turn = true;
};
Gist gist_of(const StoreEvent& change);

}  // namespace sim::k8s::view
