#include "web/app/completion.h"

#include <algorithm>

#include "sim/net/inputs.h"
#include "web/app/kubernetes.h"
#include "web/ui/language.h"

namespace web {

std::vector<std::string> completions(const Session& session, std::string_view line) {
  constexpr size_t kMost = 200;
  std::vector<std::string> all;
  const std::string_view begun = line.substr(line.rfind(' ') + 1);
  const auto offer = [&](std::string_view words) {
    while (!words.empty() && all.size() < kMost) {
      const std::string_view word = ui::cut_off(words, ' ');
      if (word.starts_with(begun) && std::ranges::count(all, word) == 0) all.emplace_back(word);
    }
  };
  const auto place = std::ranges::count(line, ' ');
  const std::string_view program = ui::cut_off(line, ' ');
  const std::string_view verb = ui::cut_off(line, ' ');
  const bool is_kubectl = program == "kubectl" || program == "k";
  if (place == 0) {
    offer(session.has_cluster() ? "help kubectl docker sh" : "help docker sh");
    for (const sim::net::InputVerb& input : sim::net::input_verbs()) {
      if (!input.help.empty()) offer(input.name);
    }
    offer("clear");
  } else if (is_kubectl && place == 1) {
    offer(
        "get describe logs apply delete scale rollout exec cordon uncordon drain taint label "
        "events top explain");
  } else if (program == "docker") {
    if (place == 1) offer("ps images run logs stop inspect stats history");
  } else if (is_kubectl && place == 2 &&
             (verb == "get" || verb == "describe" || verb == "delete" || verb == "explain")) {
    offer("pods nodes deployments services");
    for (const auto& [prefix, kind] : session.cluster().kinds())
      offer(parse_key(prefix, prefix).plural);
  } else {
    for (const auto& [key, pod] : session.cluster().pods()) {
      if (is_kubectl && pod.space == "default") offer(pod.name);
    }
    for (const sim::scenario::Node& node : session.scenario().topology.nodes) offer(node.name);
  }
  return all;
}

std::string completed(std::string_view line, const std::vector<std::string>& words) {
  if (words.empty()) return std::string(line);
  std::string shared = words.front();
  for (const std::string& word : words) {
    while (!word.starts_with(shared)) shared.pop_back();
  }
  return std::string(line.substr(0, line.rfind(' ') + 1)) + shared + (words.size() == 1 ? " " : "");
}

}  // namespace web
