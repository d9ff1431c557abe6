// web/panels/charts.cpp: what the run does over time, as curves. A click goes to that moment.
//
// Latencies are those of requests whose responses have arrived, at the time of their arrival.

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "web/panels/panels.h"
#include "web/ui/chart.h"

namespace web::panels::charts_panel {
namespace {

constexpr float kHeight = 96.0F;
/// Counts are those of a second, or of a whole bin where that is shorter.
constexpr double kNsPerSecond = 1e9;

double rate_factor(const Measures& measures) {
  return std::min(1.0, kNsPerSecond / static_cast<double>(measures.width()));
}

std::string rate_title(const char* what, const Measures& measures) {
  const int64_t ns = std::min(measures.width(), static_cast<int64_t>(kNsPerSecond));
  return std::string(what) + " per " + clock_text({ns});
}

std::string amount_text(double value) {
  if (value >= 100 || value == std::floor(value)) {
    return grouped(static_cast<uint64_t>(std::max(0.0, std::round(value))));
  }
  return fmt::format("{:.2g}", value);
}

std::string duration_text(double ns) {
  // Two digits are enough to compare.
  double unit = 1;
  while (std::abs(ns) / unit >= 100) unit *= 10;
  return clock_text({static_cast<int64_t>(std::round(ns / unit) * unit)});
}

template <class Value>
ui::Curve curve(const Measures& measures, std::string name, ImU32 color, bool is_filled,
                const Value& value) {
  ui::Curve out{std::move(name), color, {}, is_filled};
  out.values.reserve(measures.bins().size());
  for (const Measures::Bin& bin : measures.bins()) {
    out.values.push_back(static_cast<double>(value(bin)));
  }
  return out;
}

/// `value_text` says what the curves' values mean. A click goes to that moment.
void show(App& app, const char* id, const std::string& title, const char* tooltip,
          std::vector<ui::Curve> curves, std::string (*value_text)(double) = amount_text) {
  const Session& session = app.session();
  const Measures& measures = session.measures();
  ui::Chart chart;
  chart.title = title;
  chart.tooltip = tooltip;
  chart.every = static_cast<double>(measures.width());
  chart.curves = std::move(curves);
  chart.value_text = value_text;
  if (measures.axis() == Measures::Axis::kTime) {
    chart.now = static_cast<double>(session.now().ns);
    chart.place_text = duration_text;
  } else {
    chart.now = static_cast<double>(session.position());
    chart.place_text = [](double step) { return "step " + amount_text(std::floor(step)); };
  }
  const auto clicked = ui::chart(id, chart, kHeight);
  if (!clicked) return;
  const auto at = static_cast<size_t>(std::max(0.0, *clicked / chart.every));
  const auto& bins = measures.bins();
  app.later([step = bins[std::min(at, bins.size() - 1)].step](App& a) { a.player.seek(step); });
}

struct Latency {
  double at = 0;
  double ns = 0;
};

/// Of the latest requests that were answered, in the order of their answers.
std::vector<Latency> latencies(const Session& session) {
  constexpr size_t kMost = 20'000;
  std::vector<Latency> out;
  for (const Flow& flow : session.conversations().flows()) {
    for (const Exchange& exchange : flow.decoding.exchanges) {
      if (exchange.response_end == 0) continue;
      const Mark* const begin = flow.sent_mark(Side::kClient, exchange.request_begin);
      const Mark* const end = flow.arrived_mark(Side::kServer, exchange.response_end);
      if (begin == nullptr || end == nullptr) continue;
      out.push_back(
          {static_cast<double>(end->at.ns), static_cast<double>(end->at.ns - begin->at.ns)});
    }
  }
  std::sort(out.begin(), out.end(), [](const Latency& a, const Latency& b) { return a.at < b.at; });
  if (out.size() > kMost) out.erase(out.begin(), out.end() - kMost);
  return out;
}

void latency_chart(App& app, const Measures& measures) {
  const std::vector<Latency> all = latencies(app.session());
  if (all.empty()) return;
  const size_t bins = measures.bins().size();
  const auto bin_of = [&](const Latency& latency) {
    return std::min(static_cast<size_t>(latency.at / static_cast<double>(measures.width())),
                    bins - 1);
  };
  ui::Curve half{"half of them", colors.running, std::vector<double>(bins), true};
  ui::Curve most{"99 of 100", colors.waiting, std::vector<double>(bins), false};
  ui::Curve rate{"answered", colors.accent, std::vector<double>(bins), true};
  for (size_t i = 0; i < all.size();) {
    const size_t bin = bin_of(all[i]);
    std::vector<double> values;
    for (; i < all.size() && bin_of(all[i]) == bin; ++i) values.push_back(all[i].ns);
    std::sort(values.begin(), values.end());
    half.values[bin] = values[(values.size() - 1) / 2];
    most.values[bin] = values[(values.size() - 1) * 99 / 100];
    rate.values[bin] = static_cast<double>(values.size()) * rate_factor(measures);
  }
  show(app, "charts.requests", rate_title("Requests", measures), "", {std::move(rate)});
  show(app, "charts.latency", "Latency of requests",
       "From the first byte of the request to the last of the response",
       {std::move(half), std::move(most)}, duration_text);
}

void network_charts(App& app, const Measures& measures) {
  const double factor = rate_factor(measures);
  if (ui::visible()) latency_chart(app, measures);
  show(app, "charts.packets", rate_title("Packets", measures), "",
       {curve(measures, "sent", colors.sleeping, true,
              [&](const Measures::Bin& bin) { return bin.sent * factor; }),
        curve(measures, "dropped", colors.failed, false,
              [&](const Measures::Bin& bin) { return bin.dropped * factor; })});
  ui::Curve cores =
      curve(measures, "computing", colors.running, true, [&](const Measures::Bin& bin) {
        return bin.computed / static_cast<double>(measures.width());
      });
  if (std::any_of(cores.values.begin(), cores.values.end(), [](double each) { return each > 0; })) {
    show(app, "charts.cores", "Busy cores", "Of all machines together", {std::move(cores)});
  }
}

}  // namespace
}  // namespace web::panels::charts_panel

void web::panels::charts(App& app) {
  using namespace charts_panel;
  const Session& session = app.session();
  const Measures& measures = session.measures();
  const ui::ChartColumn column("charts.column");
  if (session.has_network()) network_charts(app, measures);
  show(app, "charts.goroutines", "Goroutines",
       "Ready: those that could run, but wait for their turn",
       {curve(measures, "alive", colors.waiting, false,
              [](const Measures::Bin& bin) { return bin.goroutines; }),
        curve(measures, "ready", colors.ready, true,
              [](const Measures::Bin& bin) { return bin.ready; })});
  if (measures.queues().empty()) return;
  std::vector<ui::Curve> queues;
  const ImU32 inks[] = {colors.accent, colors.running, colors.sleeping, colors.waiting,
                        colors.good};
  for (size_t q = 0; q < measures.queues().size(); ++q) {
    queues.push_back(curve(measures, session.names().object(measures.queues()[q]),
                           inks[q % std::size(inks)], false,
                           [q](const Measures::Bin& bin) { return bin.queues[q]; }));
  }
  show(app, "charts.queues", "Values in channels", "", std::move(queues));
}
