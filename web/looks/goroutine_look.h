// web/looks/goroutine_look.h: what goroutines are called, what is said of them and what can be done
// to them, wherever they are drawn.
//
// All words are in the reader's language, and speak of the session's last living state.

#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "web/app/app.h"
#include "web/run/deeds.h"

namespace web {

/// `english` translated as a whole, then with `fillings` in its holes {0}, {1} and so on. So names
/// and values are never translated, and a language may put them in another order.
std::string filled_in(std::string_view english, std::initializer_list<std::string_view> fillings);

/// Where there are several processes, each main goroutine goes by the name of its own; where
/// there are several machines, each name says which: `kubelet@node-1`.
std::string goroutine_name(const Session& session, uint32_t task);
/// Null once it has ended. What a failure has ended stays as it was.
const engine::GoroutineView* living_goroutine(const Session& session, uint32_t task);
ui::Look goroutine_look(const Session& session, uint32_t task);
/// `waits to send 7 on jobs`
std::string goroutine_words(const Session& session, uint32_t task);
Menu goroutine_menu(const Session& session, uint32_t task);

/// `reads 3`; of a value that is passed on, only the value.
std::string deed_label(const Session& session, const Deed& deed);
/// `adder-4 reads counter: 3`
std::string deed_words(const Session& session, const Deed& deed);
/// A value as it is shown: a dot for one that says nothing.
std::string value_label(const std::string& value);

/// What a selection calls a channel, a lock or a variable.
inline std::string object_thing(uint32_t object) {
  return "object-" + std::to_string(object);
}

/// Says in a panel that it shows the last living state, if it does.
void note_last_life(const Session& session, std::string_view id);

}  // namespace web
