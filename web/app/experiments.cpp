#include "web/app/experiments.h"

#include <algorithm>

#include "web/run/words.h"
#include "web/ui/language.h"

namespace web {

void Experiments::put_beside(std::unique_ptr<Session> session) {
  if (beside_ != nullptr) remember(*beside_);
  beside_ = std::move(session);
  followed_ = {};
}

void Experiments::remember(const Session& session) {
  constexpr size_t kEarlierMax = 40;
  Earlier kept{session.link(), what_differs(session, nullptr)};
  std::erase_if(earlier_, [&](const Earlier& each) {
    return each.title == kept.title && each.link.identity == kept.link.identity &&
           each.link.inputs == kept.link.inputs;
  });
  if (earlier_.size() == kEarlierMax) earlier_.pop_back();
  earlier_.insert(earlier_.begin(), std::move(kept));
}

bool Experiments::lags(const Session& watched) const {
  return beside_ != nullptr && followed_ != std::pair(watched.serial(), watched.moves());
}

// The same moment is the same virtual time, and as many steps into it. All ends are one moment.
void Experiments::keep_step(const Session& watched) {
  constexpr double kSliceMs = 30;
  Session& other = *beside_;
  watched_scale_.catch_up(watched);
  beside_scale_.catch_up(other);
  const engine::Instant now = watched.at_end() ? engine::kEndOfTime : watched.now();
  const uint64_t known = beside_scale_.last_before(now);
  if (other.position() < known || other.now() >= now) other.seek(known);
  const auto has_come = [&] { return other.timeline().next_instant() >= now; };
  if (!has_come() && other.forward(UINT64_MAX, kSliceMs, has_come) && !has_come()) return;

  const auto has_passed = [&] { return other.timeline().next_instant() > now; };
  const uint64_t into =
      watched.position() - std::min(watched_scale_.last_before(now), watched.position());
  const uint64_t goal = other.position() + into;
  // As far as the instant's steps are known, they need not be taken again.
  if (into > 0)
    other.seek(std::clamp(beside_scale_.last_before({now.ns + 1}), other.position(), goal));
  if (!has_passed() && other.forward(goal - other.position(), kSliceMs, has_passed) &&
      !has_passed() && other.position() < goal)
    return;
  followed_ = {watched.serial(), watched.moves()};
}

std::string what_differs(const Session& run, const Session* other) {
  std::vector<std::string> parts;
  const sim::scenario::RunSpec& spec = run.spec();
  if (run.origin().text != (other == nullptr ? "" : other->origin().text)) {
    parts.push_back(ui::tr(run.origin().text.empty() ? "the original text" : "an edited text"));
  }
  for (const sim::scenario::Knob& knob : spec.scenario.knobs) {
    const bool is_same = other == nullptr ? knob.value == knob.default_value
                                          : std::ranges::count(other->scenario().knobs, knob) > 0;
    if (!is_same) parts.push_back(setting_text(knob));
  }
  if (other == nullptr || spec.policy != other->spec().policy)
    parts.emplace_back(engine::policy_name(spec.policy));
  if (other == nullptr || spec.seed != other->spec().seed)
    parts.push_back(ui::tr("seed " + std::to_string(spec.seed)));
  for (const engine::Input& input : run.timeline().all_inputs()) {
    if (other != nullptr && std::ranges::count(other->timeline().inputs(), input) > 0) continue;
    parts.push_back(input.text.substr(0, input.text.find('\n')));
  }
  return joined(parts);
}

}  // namespace web
