// web/stages/containers.cpp: Docker's containers, which fill up to their limits, on the layers of
// their images, of which shared ones are drawn once.
//
// A card shows memory over the container's life, what it did with the processor in its last second,
// and what it has written. Removed containers stay for comparison, dashed, while there is room.

#include <fmt/format.h>

#include <algorithm>

#include "sim/container/docker/units.h"
#include "web/stages/parts/container_card.h"

namespace web::stages {
namespace containers_stage {
namespace {

namespace docker = sim::container::docker;
using docker::ImageView;
using docker::Logbook;

constexpr float kGap = 10;
constexpr float kCardLeast = 190;
constexpr size_t kCardsMost = 24;
/// The width of an image without containers, in cards.
constexpr float kBare = 0.7F;

/// An image and the containers that stand on it.
struct Column {
  ImageView image;
  std::vector<const Logbook::Entry*> containers = {};
  float left = 0;
  float right = 0;
  [[nodiscard]] float cards() const {
    return std::max(static_cast<float>(containers.size()), kBare);
  }
};

std::vector<Column> columns_of(const Session& session) {
  constexpr size_t kWithRemovedMost = 4;
  std::vector<Column> columns;
  for (ImageView& image : docker::look_at_images(session.world()))
    columns.push_back({std::move(image)});
  const auto& entries = session.logbook().entries();
  size_t count = 0;
  for (size_t i = entries.size(); i-- > 0 && count < kCardsMost;) {
    const Logbook::Entry& entry = entries[i];
    const auto samples = entry.until(session.position());
    if (samples.empty()) continue;
    const bool is_removed = samples.back().state == Logbook::State::kRemoved;
    auto column = std::ranges::find_if(columns, [&](const Column& each) {
      return each.image.id == entry.image && each.image.machine == entry.machine;
    });
    if (is_removed && (count >= kWithRemovedMost || column == columns.end())) continue;
    if (column == columns.end())
      column = columns.insert(column, Column{{entry.machine, entry.image, "<none>", {}}});
    column->containers.insert(column->containers.begin(), &entry);
    ++count;
  }
  return columns;
}

/// Whether the two have the same layers up to that one.
bool share(const ImageView& a, const ImageView& b, size_t level) {
  if (a.machine != b.machine || level >= a.layers.size() || level >= b.layers.size()) return false;
  return a.layers[level].id == b.layers[level].id && (level == 0 || share(a, b, level - 1));
}

std::string summary_of(const std::vector<Column>& columns) {
  if (columns.empty()) return {};
  std::map<std::string, int64_t> layers;
  int64_t sum = 0;
  int64_t once = 0;
  for (const Column& column : columns) {
    for (const ImageView::Layer& layer : column.image.layers) {
      if (!layer.is_here) continue;
      sum += layer.bytes;
      if (layers[column.image.machine + layer.id]++ == 0) once += layer.bytes;
    }
  }
  return fmt::format("Images of {} take {} on the disk", docker::human_size(sum, 3),
                     docker::human_size(once, 3));
}

void draw_layer(const Scene& scene, const ImageView::Layer& layer, size_t images,
                const std::string& id, const ui::Rect& box, ui::Style style) {
  std::string words = docker::human_size(layer.bytes, 3);
  if (!layer.is_here) words += ", still to come";
  if (layer.is_here && images > 1) words += fmt::format(", once for {} images", images);
  if (layer.is_here) {
    canvas().AddRectFilled(box.Min, box.Max,
                           images > 1 ? ui::faded(colors.ready, 0.25F) : colors.hover, 5);
  } else {
    ui::draw_dashed(box, colors.ready, 5, 1.5F);
  }
  ImVec2 at = ImFloor({box.Min.x + kGap, box.GetCenter().y - style.size / 2});
  at.x = ui::draw_text(at, ui::tr(words), {ui::Face::kStrong, style.size}, colors.text,
                       box.GetWidth() - kGap) +
         kGap;
  if (box.Max.x - at.x > 6 * kGap)
    ui::draw_text(at, layer.made_by, style, colors.muted, box.Max.x - at.x - kGap);
  scene.tell(id, "Layer " + layer.id + "\n" + words + "\n" + layer.made_by);
}

/// From `foot` upwards, with the image's name on top.
void draw_images(const Scene& scene, const std::vector<Column>& columns, float foot, float row,
                 float scale) {
  const ui::Style style{ui::Face::kBody, ImFloor(kAside.size * scale)};
  for (size_t i = 0; i < columns.size(); ++i) {
    const ImageView& image = columns[i].image;
    float y = foot;
    for (size_t level = 0; level < image.layers.size(); ++level) {
      y -= row;
      if (i > 0 && share(image, columns[i - 1].image, level)) continue;
      size_t end = i + 1;
      while (end < columns.size() && share(image, columns[end].image, level)) ++end;
      draw_layer(scene, image.layers[level], end - i, fmt::format("layer.{}.{}", i, level),
                 {columns[i].left, y + 3, columns[end - 1].right, y + row}, style);
    }
    const ui::Rect box(columns[i].left, y - row + 3, columns[i].right, y);
    const std::string name =
        scene.session.has_network() ? image.machine + ": " + image.name : image.name;
    ui::draw_centered(box.GetCenter(), name, {ui::Face::kStrong, style.size}, colors.text,
                      box.GetWidth());
    const Touch touched = scene.touch(fmt::format("image.{}", i), "Image " + name, box);
    if (!touched.is_clicked && !touched.wants_menu) continue;
    Menu menu{name};
    menu.add("history", "How it was made",
             docker_command(image.machine, "history " + image.name, true));
    menu.add("run", "Run a container of it",
             docker_command(image.machine, "run -d " + image.name, false));
    menu.add("remove", "Remove it", docker_command(image.machine, "rmi " + image.name, true));
    scene.app.desk.open_menu(std::move(menu), box);
  }
}

/// Where they are too many to stand on their images: in rows above them. Returns where they end.
float draw_rows(const Scene& scene, const std::vector<Column>& columns, const ui::Rect& area) {
  constexpr float kNarrowest = 160;
  std::vector<const Logbook::Entry*> all;
  for (const Column& column : columns)
    all.insert(all.end(), column.containers.begin(), column.containers.end());
  if (all.empty()) return area.Min.y;
  const size_t in_row =
      std::min(all.size(), static_cast<size_t>(std::max(1.0F, area.GetWidth() / kNarrowest)));
  const size_t rows = (all.size() + in_row - 1) / in_row;
  const ImVec2 step(
      (area.GetWidth() + kGap) / static_cast<float>(in_row),
      std::max(kContainerCardLeast + kGap, area.GetHeight() / static_cast<float>(rows)));
  for (size_t i = 0; i < all.size(); ++i) {
    const size_t row = i / in_row;
    const ImVec2 at =
        ImFloor(area.Min + step * ImVec2(static_cast<float>(i % in_row), static_cast<float>(row)));
    draw_container(scene, *all[i], {at, at + step - ImVec2(kGap, kGap)}, 1);
  }
  return area.Min.y + step.y * static_cast<float>(rows);
}

void draw_columns(const Scene& scene, std::vector<Column>& columns, float scale) {
  const ui::Rect& room = scene.room;
  float cards = 0;
  float levels = 0;  // with the name's
  bool has_containers = false;
  for (const Column& column : columns) {
    cards += column.cards();
    levels = std::max(levels, static_cast<float>(column.image.layers.size() + 1));
    has_containers = has_containers || !column.containers.empty();
  }
  const float card = (room.GetWidth() + kGap) / cards;
  const float row = ImFloor(
      has_containers ? 23 * scale : std::clamp(room.GetHeight() / levels, 23.0F, 56 * scale));
  float foot =
      std::max(room.Max.y, room.Min.y + levels * row + (has_containers ? kContainerCardLeast : 0));
  const float top = foot - levels * row;
  const bool stands = card >= kCardLeast;
  if (!stands)
    foot = std::max(top, draw_rows(scene, columns, {room.Min, {room.Max.x, top}})) + levels * row;
  float x = room.Min.x;
  for (Column& column : columns) {
    column.left = ImFloor(x);
    x += stands ? card * column.cards()
                : (room.GetWidth() + kGap) / static_cast<float>(columns.size());
    column.right = ImFloor(x) - kGap;
    for (size_t i = 0; stands && i < column.containers.size(); ++i) {
      const float left = column.left + ImFloor(card * static_cast<float>(i));
      draw_container(scene, *column.containers[i], {left, room.Min.y, left + card - kGap, top},
                     scale);
    }
  }
  draw_images(scene, columns, foot, row, scale);
  if (foot <= room.Max.y + 1) return;
  ImGui::SetCursorScreenPos({room.Min.x, foot});
  ImGui::Dummy({1, 1});
}

/// The machine before anything is on it, and in dashes what will stand there.
void draw_bare(const Scene& scene) {
  const sim::scenario::Node& machine = scene.session.scenario().topology.nodes.front();
  const std::string words =
      fmt::format("Docker has no image and no container on {} yet", machine.name);
  const std::string size = fmt::format("cores: {} · memory: {}", machine.cores,
                                       docker::bytes_size(machine.memory_bytes));
  const ui::Rect& room = scene.room;
  const float row = std::min(room.GetHeight() / 6, 64.0F);
  const float side = std::max((room.GetWidth() - 12 * row) / 2, 0.0F);
  ui::Rect part(room.Min.x + side, room.GetCenter().y - 3 * row, room.Max.x - side, 0);
  const auto outline = [&](float rows, const char* name, const char* about, ImU32 color) {
    part.Max.y = part.Min.y + rows * row - kGap;
    ui::draw_dashed(part, color, kGap, 1.5F);
    ui::draw_centered(part.GetCenter() - ImVec2(0, 11), ui::tr(name), kName, color);
    ui::draw_centered(part.GetCenter() + ImVec2(0, 11), ui::tr(about), kAside, colors.muted,
                      part.GetWidth());
    part.Min.y += rows * row;
  };
  outline(2.8F, "a container", "processes with limits, and the files that they write",
          colors.running);
  outline(1.7F, "its image", "layers of files, read-only and shared", colors.ready);
  part.Max.y = part.Min.y + 1.5F * row;
  canvas().AddRectFilled(part.Min, part.Max, colors.raised, kGap);
  ui::draw_centered(part.GetCenter() - ImVec2(0, 11), machine.name, kName, colors.text);
  ui::draw_centered(part.GetCenter() + ImVec2(0, 11), ui::tr(size), kAside, colors.muted);
  scene.tell("machine", size + "\n" + words);
}

class ContainersStage final : public Stage {
 public:
  void draw(Scene& scene) override {
    if (std::exchange(moves_, scene.session.moves()) != scene.session.moves()) read(scene.session);
    constexpr ImVec2 kUsualRoom(1230, 340);
    const ImVec2 growth = scene.room.GetSize() / kUsualRoom;
    scene.headline("Containers", summary_of(columns_));
    if (columns_.empty()) return draw_bare(scene);
    draw_columns(scene, columns_,
                 std::clamp(ImFloor(std::min(growth.x, growth.y) * 5) / 5, 1.0F, 1.6F));
  }
  [[nodiscard]] std::vector<Mark> marks() const override { return marks_; }

 private:
  void read(const Session& session) {
    columns_ = columns_of(session);
    marks_.clear();
    for (const Logbook::Entry& entry : session.logbook().entries()) {
      for (const size_t kill : entry.kills)
        marks_.push_back({entry.samples[kill].step, "OOM kill", true});
    }
  }

  uint64_t moves_ = UINT64_MAX;
  std::vector<Column> columns_;
  std::vector<Mark> marks_;
};

}  // namespace
}  // namespace containers_stage

std::unique_ptr<Stage> containers() {
  return std::make_unique<containers_stage::ContainersStage>();
}

}  // namespace web::stages
