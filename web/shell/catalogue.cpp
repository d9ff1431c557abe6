#include "web/shell/catalogue.h"

#include <algorithm>

#include "sim/scenario/gallery.h"

namespace web::shell {
namespace {

constexpr Subject kSubjects[] = {
    {"Go", "goroutines concurrency", " go "},
    {"Messages", "network", " net http2 grpc "},
    {"Kubernetes", "k8s cluster", " k8s edge "},
    {"Containers", "docker", " docker "},
    {"Your own", "", ""},
};

Offer offer_of(std::string_view name, const sim::scenario::Scenario& scenario) {
  constexpr int kStepsPerMinute = 3;
  const Subject& subject = subject_of(name);
  Offer offer;
  offer.name = name;
  offer.title = scenario.title;
  offer.promise = scenario.promise;
  offer.level = scenario.level;
  offer.rank = scenario.rank;
  if (offer.promise.empty()) offer.promise = {{"en", scenario.about}};
  offer.minutes = static_cast<int>(scenario.story.size()) / kStepsPerMinute + 1;
  offer.words = offer.name + " " + offer.title + " " + scenario.about + " " + offer.level + " " +
                subject.title + " " + subject.other_words;
  for (const sim::scenario::Saying& saying : offer.promise) offer.words += " " + saying.text;
  return offer;
}

std::vector<Offer> read_offers() {
  std::vector<Offer> all;
  for (const sim::scenario::GalleryEntry& entry : sim::scenario::gallery()) {
    const auto parsed = sim::scenario::parse(entry.file, entry.text);
    if (!parsed) continue;
    Offer offer = offer_of(entry.name, parsed.value());
    const auto place = std::find_if(all.begin(), all.end(),
                                    [&](const Offer& other) { return other.rank > offer.rank; });
    all.insert(place, std::move(offer));
  }
  return all;
}

}  // namespace

std::span<const Subject> subjects() {
  return kSubjects;
}

const Subject& subject_of(std::string_view scenario) {
  const std::string group = " " + std::string(scenario.substr(0, scenario.find('/'))) + " ";
  return *std::find_if(std::begin(kSubjects), std::end(kSubjects), [&](const Subject& each) {
    return each.groups.empty() || each.groups.find(group) != std::string_view::npos;
  });
}

const std::vector<Offer>& offers() {
  static const std::vector<Offer> kOffers = read_offers();
  return kOffers;
}

}  // namespace web::shell
