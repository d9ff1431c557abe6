#include "web/run/calls.h"

#include <algorithm>

#include "engine/world/hash.h"

namespace web {
namespace call_trees {
namespace {

using sim::grpc::Code;

constexpr std::string_view kDeadlineExceeded = "context deadline exceeded";

size_t at(const std::map<uint64_t, size_t>& index, uint64_t key) {
  const auto found = index.find(key);
  return found == index.end() ? Call::kNone : found->second;
}

uint64_t stream_key(const sim::grpc::CallNote& note) {
  return engine::hash_bytes(sim::net::address_text(note.client)) + note.stream;
}

Call::Outcome outcome_of(Code code) {
  if (code == Code::kOk) return Call::Outcome::kGood;
  if (code == Code::kDeadlineExceeded) return Call::Outcome::kTooLate;
  return code == Code::kCancelled ? Call::Outcome::kCancelled : Call::Outcome::kFailed;
}

std::string end_words(const Call& call) {
  const std::string status = call.status + (call.reason.empty() ? "" : " (" + call.reason + ")");
  if (call.is_context) {
    const bool is_late = call.outcome == Call::Outcome::kTooLate;
    return "the context " + call.name + (is_late ? " ends by timeout: " : " ends: ") + status;
  }
  constexpr const char* kEnds[] = {
      " is answered: ", " fails: ", " is cancelled: ", " ends by timeout: "};
  const bool is_refused = call.status == code_text(Code::kResourceExhausted) ||
                          call.status == code_text(Code::kPermissionDenied) ||
                          call.status == code_text(Code::kUnauthenticated);
  return "the call from " + call.caller + " to " + call.callee +
         (is_refused ? " is refused: " : kEnds[static_cast<size_t>(call.outcome)]) + status;
}

}  // namespace
}  // namespace call_trees

engine::Duration Call::in_vain(uint64_t position, engine::Instant now) const {
  if (!ended.by(position) || !served.by(position)) return {};
  const engine::Instant until = returned.by(position) ? returned.at : now;
  return std::max(until - ended.at, engine::Duration{});
}

void Calls::catch_up(const Capture& capture, const engine::TraceLog& log,
                     const engine::EventNames& names) {
  const auto& notes = capture.call_notes();
  const auto& contexts = capture.contexts();
  if (notes.empty() && contexts.empty()) return;
  log.read_on(read_to_, [&](const engine::TraceLog::Placed& placed) {
    now_ = {placed.step, placed.at};
    read(placed.event, names);
    // After a step's first event: a handler is known as one before it starts goroutines.
    while (next_note_ < notes.size() && notes[next_note_].step <= placed.step) {
      take(notes[next_note_++], names);
    }
    while (next_context_ < contexts.size() && contexts[next_context_].step <= placed.step) {
      take(contexts[next_context_++].view, names);
    }
  });
}

void Calls::read(const engine::Event& event, const engine::EventNames& names) {
  using engine::EventKind;
  if (engine::begins_step(event.kind)) running_ = 0;
  if (event.kind == EventKind::kDispatch) {
    running_ = event.subject;
    if (processes_.size() <= running_) processes_.resize(running_ + 1);
    processes_[running_] = event.aux;
    std::erase_if(unnoticed_, [&](size_t call) {
      if (calls_[call].task == running_) calls_[call].returned = now_;
      return calls_[call].task == running_;
    });
  } else if (event.kind == EventKind::kSpawn) {
    const size_t served = call_trees::at(served_by_task_, running_);
    if (served != Call::kNone) served_by_task_[event.subject] = served;
  } else if (event.kind == EventKind::kTaskEnd && event.subject < processes_.size()) {
    processes_[event.subject] = 0;
    served_by_task_.erase(event.subject);
    last_of_task_.erase(event.subject);
  } else if (event.kind == EventKind::kCancel) {
    end_context(event, names);
  } else if (event.kind == EventKind::kProcessExit) {
    end_process(event.subject);
  }
}

size_t Calls::add(Call call, size_t relative, const std::string& kind) {
  call.begun = now_;
  call.tree = relative == Call::kNone ? trees_.size() : calls_[relative].tree;
  if (relative == Call::kNone) trees_.push_back({kind + " " + std::to_string(++counts_[kind]), {}});
  std::vector<size_t>& order = trees_[call.tree].calls;
  auto place = order.end();
  if (call.parent != Call::kNone) {
    call.level = calls_[call.parent].level + 1;
    place = std::ranges::find(order, call.parent) + 1;
    while (place != order.end() && calls_[*place].level >= call.level) ++place;
  }
  order.insert(place, calls_.size());
  news_.push_back({now_.step, calls_.size(), News::kBegun});
  calls_.push_back(std::move(call));
  return calls_.size() - 1;
}

void Calls::end(size_t call, Call::Outcome outcome, std::string_view status) {
  calls_[call].ended = now_;
  calls_[call].outcome = outcome;
  calls_[call].status = status;
  news_.push_back({now_.step, call, News::kEnded});
}

void Calls::begin(const sim::grpc::CallNote& note, const engine::EventNames& names) {
  Call call;
  call.name = note.text.substr(note.text.rfind('/') + 1);
  call.caller = note.host;
  call.callee = note.target.substr(0, note.target.rfind(':'));
  call.parent = call_trees::at(served_by_task_, note.task);
  call.attempt = static_cast<uint32_t>(note.earlier) + 1;
  call.task = note.task;
  call.deadline = note.deadline;
  size_t relative = call.parent;
  if (relative == Call::kNone && note.earlier > 0) {
    // A retry is made by the same goroutine; hedged attempts share a context of their own.
    relative = call_trees::at(last_of_task_, note.task);
    if (relative == Call::kNone) relative = call_trees::at(last_of_context_, note.context);
  }
  // A goroutine with a name of its own says what the request is.
  std::string kind = names.task(note.task);
  if (kind == "main" || kind.find(' ') != std::string::npos) kind = call.name;
  const size_t added = add(std::move(call), relative, kind);
  by_attempt_[note.attempt] = last_of_task_[note.task] = last_of_context_[note.context] = added;
}

void Calls::take(const sim::grpc::CallNote& note, const engine::EventNames& names) {
  using Kind = sim::grpc::CallNote::Kind;
  if (note.kind == Kind::kBegun) return begin(note, names);
  const size_t place = note.kind == Kind::kServed
                           ? call_trees::at(by_stream_, call_trees::stream_key(note))
                       : note.kind == Kind::kReturned ? call_trees::at(served_by_task_, note.task)
                       : note.kind == Kind::kGivenUp  ? call_trees::at(last_of_task_, note.task)
                                                      : call_trees::at(by_attempt_, note.attempt);
  if (place == Call::kNone) return;
  Call& call = calls_[place];
  if (note.kind == Kind::kSent) {
    call.client = note.client;
    call.stream = note.stream;
    by_stream_[call_trees::stream_key(note)] = place;
  } else if (note.kind == Kind::kEnded) {
    call.reason = note.text;
    end(place, call_trees::outcome_of(note.code), code_text(note.code));
  } else if (note.kind == Kind::kGivenUp) {
    call.given_up = now_;
    call.last_status = code_text(note.code);
    news_.push_back({now_.step, place, News::kGivenUp});
  } else if (note.kind == Kind::kServed) {
    call.served = now_;
    call.handler = note.task;
    served_by_task_[note.task] = place;
  } else {
    call.returned = now_;
  }
}

void Calls::take(const engine::ContextView& context, const engine::EventNames& names) {
  if (!by_context_.contains(context.id)) {
    Call call;
    call.is_context = true;
    call.name = context.name;
    call.task = call.handler = running_;
    call.caller = call.callee = names.task(running_);
    call.parent = call_trees::at(by_context_, context.parent);
    if (context.ends_at_ns >= 0) call.deadline = {context.ends_at_ns};
    by_context_[context.id] = add(call, call.parent, "request");
  }
  calls_[by_context_[context.id]].reason = context.cause;
}

void Calls::end_context(const engine::Event& event, const engine::EventNames& names) {
  const size_t place = call_trees::at(by_context_, event.subject);
  if (place == Call::kNone) return;
  Call& call = calls_[place];
  const bool is_from_above = call.parent != Call::kNone && calls_[call.parent].ended.by(now_.step);
  if (event.arg == engine::hash_bytes(call_trees::kDeadlineExceeded)) {
    end(place, Call::Outcome::kTooLate, call_trees::kDeadlineExceeded);
  } else if (running_ == call.task && !is_from_above && call.reason.empty()) {
    end(place, Call::Outcome::kGood, "released by " + names.task(running_));
  } else {
    end(place, Call::Outcome::kCancelled, "context canceled");
  }
  if (running_ == call.task || call.task >= processes_.size() || processes_[call.task] == 0) return;
  call.served = now_;
  unnoticed_.push_back(place);
}

void Calls::end_process(uint32_t process) {
  const auto is_its = [&](uint32_t task) {
    return task < processes_.size() && processes_[task] == process;
  };
  for (size_t i = 0; i < calls_.size(); ++i) {
    Call& call = calls_[i];
    if (is_its(call.handler) && !call.returned.by(now_.step)) call.returned = now_;
    if (is_its(call.task) && !call.ended.by(now_.step)) {
      end(i, Call::Outcome::kCancelled, "its process has ended");
    }
  }
}

std::string Calls::sentence(const News& news) const {
  const Call& call = calls_[news.call];
  const std::string tree = trees_[call.tree].name + " · ";
  if (news.kind == News::kEnded) return tree + call_trees::end_words(call);
  if (news.kind == News::kGivenUp)
    return tree + call.caller + " tries no more: " + call.last_status;
  if (call.is_context) return tree + call.caller + " derives the context " + call.name;
  return tree + call.caller + " calls " + call.callee + " for " + call.name +
         (call.attempt > 1 ? " · retry " + std::to_string(call.attempt - 1) : "");
}

}  // namespace web
