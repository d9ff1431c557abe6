// web/run/words.h: how panels say numbers, times and names.

#pragma once

#include <cstdint>
#include <string>

#include "web/run/session.h"

namespace web {

/// `12,345`.
std::string grouped(uint64_t number);
/// 1, 2 or 5 times a power of ten, and no less than `least`: for the marks of an axis.
int64_t round_step(double least);
/// Virtual time, `1.5s`.
std::string clock_text(engine::Instant at);
/// The same, rounded: `94 ms`, `3.2 s`, `1:20.5`.
std::string short_clock(engine::Instant at);
/// `LOCKED=false`; of a piece of YAML that is there or null, `with “READINESS”`.
std::string setting_text(const sim::scenario::Knob& knob);
/// `runnable`, `chan receive on ch`, `sleep until 2s`. A place in the queue is told only where the
/// policy keeps to the queue.
std::string state_text(const engine::GoroutineView& goroutine, engine::Policy policy);
/// The file's name and line, without its folders.
std::string short_place(const std::string& place);
/// `1 pod`, `3 pods`
std::string counted(uint64_t count, const std::string& what);
/// With `between` between them.
std::string joined(const std::vector<std::string>& words, std::string_view between = ", ");
/// What happened first in that step; empty: nothing that is known.
std::string first_event(const Session& session, uint64_t step);
/// Names of goroutines, `main, adder 2`, or `otherwise` if there are none.
std::string names_of(const std::vector<uint32_t>& tasks, const engine::EventNames& names,
                     const char* otherwise);

}  // namespace web
