#include "web/run/happenings.h"

#include <algorithm>

#include "sim/text/ascii.h"
#include "web/run/words.h"
#include "web/ui/language.h"

namespace web::happenings {
namespace {

using engine::EventKind;

/// The holes take the input's words in their order, the last one all that are left.
constexpr std::pair<std::string_view, std::string_view> kDeeds[] = {
    {"crash", "You took the power from {}."},
    {"restart", "You started {} again."},
    {"pause", "You paused {}."},
    {"resume", "You let {} go on."},
    {"isolate", "You cut {} off from the others."},
    {"join", "You joined {} to the others again."},
    {"partition", "You cut the link between {} and {}."},
    {"heal", "You mended the link between {} and {}."},
    {"fill-disk", "You filled the disk of {}."},
    {"slow-link", "You slowed the link between {} and {} to {}."},
    {"lossy-link", "You made the link between {} and {} lose {} %."},
    {"run", "On {} you ran: {}"},
};

/// How much an event is worth telling; from kNews on, worth stopping for.
enum Worth : uint8_t { kNothing, kRoutine, kDeed, kNews, kFailure };

Worth worth_of(EventKind kind) {
  switch (kind) {
    case EventKind::kPanic:
    case EventKind::kQuiescence:
    case EventKind::kOomKill:
    case EventKind::kNodeCrash:
      return kFailure;
    case EventKind::kHandOver:
    case EventKind::kTakeOver:
    case EventKind::kSend:
    case EventKind::kPacketArrive:
    case EventKind::kPacketDrop:
      return kNews;
    case EventKind::kPacketSend:
    case EventKind::kRead:
    case EventKind::kWrite:
    case EventKind::kPark:
    case EventKind::kSleep:
      return kDeed;
    case EventKind::kDispatch:
    case EventKind::kTaskEnd:
      return kRoutine;
    default:
      return kNothing;
  }
}

/// The first line of it.
std::string just_printed(const Session& session) {
  constexpr size_t kBytesMax = 300;
  std::string line;
  session.world().output().for_each_of(session.position(), [&](const auto& chunk, auto text) {
    if (!line.empty() || !engine::is_terminal(chunk.stream)) return;
    for (const std::string_view word : sim::text::split(ui::cut_off(text, '\n'), ' ')) {
      if (word.empty() || line.size() > kBytesMax) continue;
      line.append(line.empty() ? "" : " ").append(word);
    }
  });
  return line;
}

std::string cluster_text(const sim::k8s::view::ClusterView& cluster) {
  using sim::k8s::view::PodLook;
  size_t ready = 0;
  for (const auto& [name, node] : cluster.nodes()) ready += node.is_ready ? 1 : 0;
  const size_t unready =
      cluster.pods().size() - cluster.count(PodLook::kReady) - cluster.count(PodLook::kDone);
  return ui::tr("The API server counts " + grouped(ready) + " of " +
                grouped(cluster.nodes().size()) +
                " nodes as ready. Pods not ready: " + grouped(unready));
}

}  // namespace
}  // namespace web::happenings

namespace web {

const engine::Input* last_deed(const Session& session) {
  const engine::Input* last = nullptr;
  for (const engine::Input& input : session.timeline().inputs()) {
    if (input.step > session.position()) break;
    if (sim::scenario::disturbs_story(input.text)) last = &input;
  }
  return last;
}

std::string deed_text(std::string_view input) {
  const std::string_view line = ui::cut_off(input, '\n');
  std::string_view rest = line;
  const std::string_view verb = ui::cut_off(rest, ' ');
  for (auto [known, sentence] : happenings::kDeeds) {
    if (known != verb) continue;
    std::string text(ui::cut_off(sentence, '{'));
    while (!sentence.empty()) {
      const std::string_view after = ui::cut_off(sentence, '{').substr(1);
      text.append(sentence.empty() ? rest : ui::cut_off(rest, ' ')).append(after);
    }
    return ui::tr(text);
  }
  return ui::tr("You stepped in: " + std::string(line));
}

std::string changes_text(const Session& session) {
  const sim::scenario::RunSpec& spec = session.spec();
  std::vector<std::string> changes;
  for (const sim::scenario::Knob& knob : spec.scenario.knobs) {
    if (knob.value == knob.default_value) continue;
    changes.push_back(knob.name + " = " + sim::scenario::knob_text(knob.value));
  }
  if (spec.policy != spec.scenario.policy.value_or(engine::Policy::kFifo)) {
    changes.push_back(ui::tr("policy = " + std::string(engine::policy_name(spec.policy))));
  }
  if (spec.seed != Link().seed) changes.push_back(ui::tr("seed = " + std::to_string(spec.seed)));
  return changes.empty() ? "" : ui::tr("This run has " + joined(changes));
}

std::string happening_text(const Session& session) {
  using namespace happenings;
  if (session.position() == 0) return {};
  const std::string printed = just_printed(session);
  if (!printed.empty()) return ui::tr("Printed: " + printed);
  if (session.has_cluster()) return cluster_text(session.cluster());
  engine::Event best{};
  uint64_t number = 0;
  const bool has_failed = session.has_just([&](const auto& placed) {
    if (worth_of(placed.event.kind) < worth_of(best.kind)) return false;
    best = placed.event;
    number = placed.number;
    return worth_of(best.kind) == kFailure;
  });
  if (!has_failed && worth_of(best.kind) == kNothing) return {};
  const auto values = session.world().trace().values().of(number);
  return ui::tr_report(engine::event_text(best, session.names(), values));
}

std::function<bool(const Session&)> next_happening(const Session& session) {
  using namespace happenings;
  // In a cluster, messages never cease.
  const Worth least = session.has_cluster() ? kFailure : kNews;
  // Who has broken something there waits for the cluster to notice, whatever is printed meanwhile.
  const bool reads_output = !session.has_cluster() || last_deed(session) == nullptr;
  return
      [least, reads_output, revision = session.cluster().revision()](const Session& now) mutable {
        if (now.has_cluster()) {
          for (const std::string& change : sim::k8s::view::changes_since(now.world(), revision)) {
            if (change.starts_with("Pod ") || change.starts_with("Node ")) return true;
          }
        }
        return now.has_just([=](const auto& placed) {
          return (reads_output && placed.event.kind == EventKind::kOutput) ||
                 worth_of(placed.event.kind) >= least;
        });
      };
}

}  // namespace web
