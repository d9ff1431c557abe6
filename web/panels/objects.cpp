// web/panels/objects.cpp: the objects of one kind as a table, with the columns of `kubectl get`,
// and the selected one below it.
//
// Of thousands of objects only the rows in sight are read. Does not: change anything by itself; the
// part below does, by kubectl.

#include <algorithm>
#include <cmath>

#include "sim/text/ascii.h"
#include "web/panels/panels.h"

namespace web::panels::objects_panel {
namespace {

using sim::k8s::view::KindView;
using sim::k8s::view::ObjectTable;

constexpr float kRow = 25;
constexpr size_t kMirrored = 40;
constexpr float kWideFrom = 760;

/// What is listed; read anew when the store or the question is another one.
struct Listing {
  uint64_t version = 0;  // of the cluster
  uint64_t hash = 0;     // of the world whose rows were read: they tell ages
  std::string prefix;
  std::string filter;
  std::vector<std::string> keys;
  size_t first = 0;  // of the rows that were read
  size_t count = 0;
  ObjectTable table;
};

void follow(App& app, Listing& listing) {
  const ObjectsView& view = app.desk.objects;
  const uint64_t hash = app.session().hash();
  if (listing.hash != hash) listing.count = 0;
  listing.hash = hash;
  const uint64_t version = app.session().cluster_version();
  if (listing.version == version && listing.prefix == view.kind_prefix &&
      listing.filter == view.filter) {
    return;
  }
  listing = {};
  listing.version = version;
  listing.hash = hash;
  listing.prefix = view.kind_prefix;
  listing.filter = view.filter;
  listing.keys = sim::k8s::view::keys_under(app.session().world(), view.kind_prefix);
  if (view.filter.empty()) return;
  const std::string wanted = sim::text::lowered(view.filter);
  std::erase_if(listing.keys, [&](const std::string& key) {
    return sim::text::lowered(key).find(wanted, view.kind_prefix.size()) == std::string::npos;
  });
}

void read_rows(App& app, Listing& listing, size_t first, size_t count) {
  if (listing.first == first && listing.count == count && !listing.table.columns.empty()) return;
  listing.first = first;
  listing.count = count;
  const std::span<const std::string> keys(listing.keys.data() + first, count);
  listing.table = app.object_reader.table(app.session().world(), listing.prefix, keys);
}

void kind_choice(App& app, float width) {
  const auto& kinds = app.session().cluster().kinds();
  std::vector<std::string> titles;
  std::vector<const std::string*> prefixes;
  size_t selected = SIZE_MAX;
  for (const auto& [prefix, kind] : kinds) {
    if (prefix == app.desk.objects.kind_prefix) selected = titles.size();
    titles.push_back(kind.kind + "  " + grouped(kind.count));
    prefixes.push_back(&prefix);
  }
  if (selected == SIZE_MAX) {
    // The last one has gone, or the first is still to come.
    const std::string& prefix = app.desk.objects.kind_prefix;
    constexpr std::string_view kRoot = "/registry/";
    selected = titles.size();
    titles.push_back(prefix.substr(kRoot.size(), prefix.size() - kRoot.size() - 1) + "  0");
    prefixes.push_back(&prefix);
  }
  if (!ui::choice("objects.kind", "Kind of objects", titles, selected, width)) return;
  app.later([prefix = *prefixes[selected]](App& a) { a.desk.objects.kind_prefix = prefix; });
}

/// The name, with its namespace where that is not the usual one.
void name_cell(const std::string& key, const std::string& prefix, bool selected) {
  const ObjectName name = parse_key(key, prefix);
  const float room = ImGui::GetContentRegionAvail().x;
  const ui::Letters letters(ui::kPlain, selected ? colors.accent : colors.text);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  ImGui::TextUnformatted(ui::fitted_middle(name.name, room).c_str());
  ui::hint(name.text());
  if (name.space == "default") return;
  ui::draw_aside(name.space, {ImGui::GetItemRectMax().x, at.y + 1}, at.x + room);
}

/// Those of the server's that there is room for.
std::vector<size_t> columns_shown(const ObjectTable& table, float width) {
  std::vector<size_t> shown;
  for (size_t i = 0; i < table.columns.size(); ++i) {
    if (!table.columns[i].is_wide || width >= kWideFrom) shown.push_back(i);
  }
  // Names need their room.
  constexpr float kColumnLeast = 90;
  shown.resize(std::min(shown.size(), static_cast<size_t>(std::max(width / kColumnLeast, 2.0F))));
  return shown;
}

void draw_row(App& app, const Listing& listing, const std::vector<size_t>& shown, size_t row) {
  const std::string& key = listing.keys[listing.first + row];
  const std::vector<std::string>& cells = listing.table.rows[row];
  const bool selected = key == app.selection.object;
  ImGui::TableNextRow(ImGuiTableRowFlags_None, kRow);
  ImGui::TableNextColumn();
  ImGui::PushID(key.c_str());
  const float y = ImGui::GetCursorPosY();
  app.later_if(
      ImGui::Selectable("##row", selected, ImGuiSelectableFlags_SpanAllColumns, {0, kRow - 6}),
      [key](App& a) { a.select({.object = key}); });
  ImGui::PopID();
  ImGui::SameLine(0, 0);
  ImGui::SetCursorPosY(y);
  name_cell(key, listing.prefix, selected);
  const ui::Letters letters(ui::kPlain, colors.muted);
  for (const size_t column : shown) {
    if (column == 0) continue;
    ImGui::TableNextColumn();
    if (column < cells.size()) ImGui::TextUnformatted(cells[column].c_str());
  }
}

void draw_table(App& app, Listing& listing, ImVec2 size) {
  if (listing.keys.empty()) return;
  // The first rows tell the columns.
  if (listing.table.columns.empty())
    read_rows(app, listing, 0, std::min<size_t>(1, listing.keys.size()));
  const std::vector<size_t> shown = columns_shown(listing.table, size.x);
  constexpr ImGuiTableFlags kFlags = ImGuiTableFlags_ScrollY | ImGuiTableFlags_SizingFixedFit |
                                     ImGuiTableFlags_NoSavedSettings |
                                     ImGuiTableFlags_BordersInnerH | ImGuiTableFlags_PadOuterX;
  ImGui::PushStyleVar(ImGuiStyleVar_CellPadding, ImVec2(6, 3));
  const std::string id = "objects" + listing.prefix + std::to_string(shown.size());
  if (ImGui::BeginTable(id.c_str(), static_cast<int>(shown.size()), kFlags, size)) {
    ImGui::TableSetupScrollFreeze(0, 1);
    for (const size_t column : shown) {
      ImGui::TableSetupColumn(
          listing.table.columns[column].name.c_str(),
          column == 0 ? ImGuiTableColumnFlags_WidthStretch : ImGuiTableColumnFlags_None);
    }
    // No row of headers: those do not count for the width of their columns.
    ImGui::TableNextRow(ImGuiTableRowFlags_None, 22);
    for (const size_t column : shown) {
      ImGui::TableNextColumn();
      ui::write(listing.table.columns[column].name, ui::kSmall, colors.faint);
    }
    ImGuiListClipper clipper;
    clipper.Begin(static_cast<int>(listing.keys.size()), kRow);
    while (clipper.Step()) {
      const auto first = static_cast<size_t>(clipper.DisplayStart);
      const auto last = static_cast<size_t>(clipper.DisplayEnd);
      if (first >= last) continue;
      read_rows(app, listing, first, last - first);
      for (size_t row = 0; row < last - first; ++row) draw_row(app, listing, shown, row);
    }
    ImGui::EndTable();
  }
  ImGui::PopStyleVar();
}

void mirror_table(App& app, const Listing& listing) {
  const ui::Region table("objects.table", "Objects", ui::Role::kTable);
  {
    const ui::Region head("objects.head", "", ui::Role::kRow);
    for (size_t i = 0; i < listing.table.columns.size(); ++i) {
      ui::tell("objects.head." + std::to_string(i), listing.table.columns[i].name,
               ui::Role::kHeaderCell);
    }
  }
  for (size_t row = 0; row < std::min(kMirrored, listing.keys.size()); ++row) {
    const std::string& key = listing.keys[row];
    const std::string id = "object" + key;
    const ui::Region line(id + ".row", "", ui::Role::kRow);
    {
      const ui::Region cell(id + ".name", "", ui::Role::kCell);
      app.later_if(ui::mirrored_button(id, parse_key(key, listing.prefix).text(),
                                       key == app.selection.object),
                   [key](App& a) { a.select({.object = key}); });
    }
    if (row < listing.first || row >= listing.first + listing.table.rows.size()) continue;
    const std::vector<std::string>& cells = listing.table.rows[row - listing.first];
    for (size_t i = 1; i < cells.size(); ++i) {
      ui::tell(id + "." + std::to_string(i), cells[i], ui::Role::kCell);
    }
  }
}

}  // namespace
}  // namespace web::panels::objects_panel

void web::panels::objects(App& app) {
  using namespace objects_panel;
  if (app.session().cluster().kinds().empty()) {
    ui::note("objects.none", "The API server has no objects yet.");
    return offer_running_cluster(app, "objects.run");
  }
  const bool has_object = !app.selection.object.empty();
  // A door has room for the list or for one object.
  if (has_object && !app.desk.more_open) return object_detail(app);
  static Listing listing;
  // Rather than an empty list, a kind that there is.
  const auto& kinds = app.session().cluster().kinds();
  if (std::string& prefix = app.desk.objects.kind_prefix; !has_object && !kinds.contains(prefix)) {
    prefix = kinds.contains(sim::k8s::view::kNodeKeys) ? std::string(sim::k8s::view::kNodeKeys)
                                                       : kinds.begin()->first;
  }
  const bool is_visible = ui::visible();
  const float width = is_visible ? ImGui::GetContentRegionAvail().x : 300;
  kind_choice(app, std::floor(width * 0.56F));
  if (is_visible) ImGui::SameLine(0, 8);
  std::string filter = app.desk.objects.filter;
  if (ui::search_field("objects.filter", "Filter by name", filter,
                       width - std::floor(width * 0.56F) - 8)) {
    app.later([filter](App& a) { a.desk.objects.filter = filter; });
  }
  follow(app, listing);
  if (is_visible) {
    const float room = ImGui::GetContentRegionAvail().y;
    if (listing.keys.empty()) {
      const std::string& wanted = app.desk.objects.filter;
      ui::note("objects.empty", wanted.empty() ? "There are none of this kind now."
                                               : "No name contains \"" + wanted + "\".");
    } else {
      constexpr float kHead = 26;
      const float all = kHead + static_cast<float>(listing.keys.size()) * (kRow + 1) + 4;
      const float most = has_object ? std::max(room * 0.33F, 90.0F) : room;
      draw_table(app, listing, {width, std::min(all, most)});
    }
  }
  mirror_table(app, listing);
  if (has_object) object_detail(app);
}
