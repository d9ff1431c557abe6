#include "web/looks/object_menu.h"

#include <algorithm>

#include "web/looks/menus.h"
#include "web/run/causes.h"

namespace web {
namespace {

std::string drain_arguments(const std::string& node) {
  return "drain " + node + " --ignore-daemonsets --delete-emptydir-data --force";
}

/// The answer is there at once, or comes while time plays: a drain is something to be watched.
Change run_kubectl(const std::string& arguments) {
  return [arguments](App& app) {
    app.console.ask_kubectl(arguments);
    if (arguments.starts_with("drain") && !app.session().at_end()) app.player.set_playing(true);
  };
}

void add_machine_items(Menu& menu, const Session& session, const std::string& name) {
  const sim::net::NetView& network = session.network();
  const auto named = [&](const std::string& wanted) {
    return std::ranges::find(network.machines, wanted, &sim::net::MachineView::name);
  };
  const auto machine = named(name);
  const auto& kubernetes = session.scenario().kubernetes;
  if (!kubernetes || machine == network.machines.end()) return;
  // A cut between zones is mended by the names that made it.
  const auto* const cut = network.cut(*machine, *named(kubernetes->members.front().name));
  if (cut != nullptr && cut->from != name) {
    menu.add("mend", "Mend the line to the API server", "heal " + cut->from + " " + cut->to);
  }
  for (Menu::Item& item : machine_menu(session, machine->id).items) {
    // Nothing of those shows in a cluster's picture.
    if (!item.id.ends_with("disk") && item.id != "next") menu.items.push_back(std::move(item));
  }
  if (!machine->is_up) return;
  menu.add("console", "Open its console",
           [id = machine->id](App& a) { a.select({.machine = id}, "console"); });
}

}  // namespace

ObjectName object_name(const Session& session, const std::string& key) {
  const auto& kinds = session.cluster().kinds();
  const auto behind = kinds.upper_bound(key);
  return behind == kinds.begin() ? ObjectName() : parse_key(key, std::prev(behind)->first);
}

std::vector<ObjectCommand> object_commands(const Session& session, const std::string& key) {
  const ObjectName name = object_name(session, key);
  if (name.name.empty()) return {};
  const std::string what = name.argument() + name.space_flag();
  std::vector<ObjectCommand> all;
  if (name.plural == "nodes") {
    const auto node = session.cluster().nodes().find(name.name);
    if (node == session.cluster().nodes().end()) return {};
    if (node->second.is_cordoned) all.push_back({"uncordon", "Uncordon", "uncordon " + name.name});
    if (!node->second.is_cordoned) all.push_back({"cordon", "Cordon", "cordon " + name.name});
    all.push_back({"drain", "Drain", drain_arguments(name.name)});
  }
  const auto replicas = sim::k8s::view::replicas_of(session.world(), key);
  if (name.group == "apps" && name.plural != "daemonsets" && replicas) {
    const std::string scale = "scale " + what + " --replicas=";
    if (*replicas > 0) all.push_back({"fewer", "One less", scale + std::to_string(*replicas - 1)});
    all.push_back({"more", "One more", scale + std::to_string(*replicas + 1)});
  }
  if (name.group == "apps" && name.plural != "replicasets" &&
      name.plural != "controllerrevisions") {
    all.push_back({"restart", "Restart", "rollout restart " + what});
  }
  all.push_back({"delete", "Delete", "delete " + what + " --wait=false"});
  return all;
}

Menu object_menu(const Session& session, const std::string& key) {
  Menu menu{key.substr(key.rfind('/') + 1)};
  const auto show = [&](const char* panel, std::string label) {
    menu.add(panel, std::move(label), [key, panel](App& a) { a.select({.object = key}, panel); });
  };
  show("why", question_about(session, key));
  if (key.starts_with(sim::k8s::view::kNodeKeys)) add_machine_items(menu, session, menu.title);
  show("objects", "Its YAML");
  if (const auto found = session.cluster().pods().find(key);
      found != session.cluster().pods().end()) {
    const sim::k8s::view::PodView& pod = found->second;
    show("scheduling", "What the scheduler said");
    const auto read = [&](const std::string& verb, const char* label) {
      menu.add(verb, label, [arguments = verb + " pod/" + pod.name + " -n " + pod.space](App& a) {
        a.console.ask_kubectl(arguments);
        a.desk.show("console");
      });
    };
    read("describe", "Describe it at the console");
    if (!pod.node.empty()) {
      read("logs", "Its logs");
      menu.add("drain", "Evict it: drain " + pod.node, run_kubectl(drain_arguments(pod.node)));
    }
  }
  for (const ObjectCommand& command : object_commands(session, key)) {
    menu.add(command.id, command.label, run_kubectl(command.arguments));
  }
  return menu;
}

}  // namespace web
