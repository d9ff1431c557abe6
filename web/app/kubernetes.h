// web/app/kubernetes.h: how the objects of a cluster are listed and named.
//
// Objects are named by their keys in the API server's store ("/registry/pods/default/web-1"), which
// stay the same from one world to the next. Does not: read the world.

#pragma once

#include <cstdint>
#include <string>

namespace web {

struct ObjectsView {
  std::string kind_prefix = "/registry/pods/";  // where keys of the listed kind begin
  std::string filter;
  bool is_editing = false;
  std::string draft;         // of a manifest
  bool is_applying = false;  // the draft; the editor closes when that has gone well
};

/// The parts of a key: "pods", "default", "web-1".
struct ObjectName {
  std::string group;
  std::string plural;
  std::string space;
  std::string name;
  /// "default/web-1", or the name alone.
  [[nodiscard]] std::string text() const { return space.empty() ? name : space + "/" + name; }
  /// As kubectl takes it: "deployments.apps/web".
  [[nodiscard]] std::string argument() const {
    return plural + (group.empty() ? "" : "." + group) + "/" + name;
  }
  /// " -n kube-system", or nothing.
  [[nodiscard]] std::string space_flag() const { return space.empty() ? "" : " -n " + space; }
};
/// `prefix` is where keys of its kind begin.
inline ObjectName parse_key(const std::string& key, const std::string& prefix) {
  constexpr size_t kRoot = 10;  // "/registry/"
  ObjectName out;
  if (prefix.size() <= kRoot || !key.starts_with(prefix)) return out;
  out.plural = prefix.substr(kRoot, prefix.size() - kRoot - 1);
  if (const size_t slash = out.plural.find('/'); slash != std::string::npos) {
    out.group = out.plural.substr(0, slash);
    out.plural.erase(0, slash + 1);
  }
  out.name = key.substr(prefix.size());
  if (const size_t slash = out.name.find('/'); slash != std::string::npos) {
    out.space = out.name.substr(0, slash);
    out.name.erase(0, slash + 1);
  }
  return out;
}

}  // namespace web
