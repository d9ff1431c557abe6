#include "sim/k8s/apiserver/server.h"

#include <array>
#include <charconv>

#include "engine/sync/timer.h"
#include "engine/task/go.h"
#include "engine/task/print.h"
#include "sim/http2/server.h"
#include "sim/json/parse.h"
#include "sim/json/patch.h"
#include "sim/json/print.h"
#include "sim/json/yaml.h"
#include "sim/k8s/api/time.h"
#include "sim/k8s/apiserver/discovery.h"
#include "sim/k8s/apiserver/event_ttl.h"
#include "sim/k8s/apiserver/long_list.h"
#include "sim/k8s/apiserver/table.h"
#include "sim/k8s/schema/decode.h"
#include "sim/k8s/schema/protobuf.h"
#include "sim/k8s/schema/strategic_merge.h"
#include "sim/net/socket.h"
#include "sim/node/machine.h"

namespace sim::k8s {
namespace {

using engine::Task;

/// Source: kube-apiserver's limit of a request's body.
constexpr uint64_t kBodyMost = 3 << 20;
constexpr std::string_view kJson = "application/json";

std::string_view media_type(std::string_view content_type) {
  return http::trim_space(content_type.substr(0, content_type.find(';')));
}

// What a client prefers, of the forms that there are.
enum class AnswerForm : uint8_t { kObject, kTable, kPartial, kYaml, kProtobuf, kNone };
AnswerForm form_for(const http::Request& request) {
  const std::string_view accept = request.header.get("Accept");
  const std::string_view first = accept.substr(0, accept.find(','));
  if (first.empty() || first == kJson) return AnswerForm::kObject;
  for (const std::string_view item : http::list_members(accept)) {
    const std::string_view type = media_type(item);
    const bool any = type == "*/*" || type == "application/*";
    if (type == "application/yaml") return AnswerForm::kYaml;
    if (type == kProtobufType && item.find("as=") == item.npos) return AnswerForm::kProtobuf;
    if (type != kJson && !any) continue;
    if (item.find("as=Table") != item.npos) {
      if (item.find("v=v1beta1") != item.npos) continue;
      return AnswerForm::kTable;
    }
    if (item.find("as=PartialObjectMetadata") != item.npos) return AnswerForm::kPartial;
    if (item.find("as=") != item.npos) continue;
    return AnswerForm::kObject;
  }
  return AnswerForm::kNone;
}

bool wants_pretty(const http::Request& request, const http::Values& query) {
  const std::string_view pretty = query.get("pretty");
  if (!pretty.empty()) return pretty != "false" && pretty != "0";
  const std::string_view agent = request.header.get("User-Agent");
  return agent.starts_with("curl") || agent.starts_with("Wget") || agent.starts_with("Mozilla");
}

std::string text_of(const Value& body, AnswerForm form, const http::Request& request,
                    const RequestInfo& info) {
  std::string text;
  if (form == AnswerForm::kYaml) {
    json::append_yaml(text, body);
    return text;
  }
  if (wants_pretty(request, info.query)) {
    json::append_pretty(text, body, 2);
  } else {
    json::append_json(text, body);
  }
  text += '\n';
  return text;
}

// An object from a client that speaks protobuf, or a failure.
Answer read_protobuf(std::string_view bytes, const Resource& kind, Value& into) {
  FromProtobuf read = from_protobuf(bytes, kind);
  if (read.error.empty()) {
    into = std::move(read.value);
    return {};
  }
  if (!read.kind.empty()) {
    return bad_request(decode_failure(read.api_version, read.kind, read.error));
  }
  constexpr size_t kShown = 30;
  std::string shown;
  for (const char byte : bytes.substr(0, kShown)) {
    constexpr std::string_view kDigits = "0123456789abcdef";
    shown += kDigits[static_cast<unsigned char>(byte) >> 4];
    shown += kDigits[byte & 15];
  }
  if (bytes.size() > kShown) shown += " ...";
  return bad_request("the object provided is unrecognized (must be of type " +
                     std::string(kind.kind) + "): " + read.error + " (" + shown + ")");
}

Task<> answer_text(http::ResponseWriter writer, std::string text) {
  writer.header().set("Content-Type", "text/plain; charset=utf-8");
  static_cast<void>(co_await writer.write(std::move(text)));
}

bool is_health(std::string_view path) {
  return path == "/healthz" || path == "/livez" || path == "/readyz";
}

}  // namespace

Task<engine::Error> ApiServer::listen_and_serve(std::string address) const {
  const ApiServer self = *this;
  engine::go([registry = core_->registry]() -> Task<> {
    co_await registry->run();
  }).set_name("follow the store");
  for (const std::string_view group : {"", "events.k8s.io"}) {
    engine::go(expire_events, core_->registry, std::string(group)).set_name("event ttl");
  }
  co_await self.bootstrap();
  co_await self.publish_once();
  engine::go([self]() -> Task<> { co_await self.publish(); }).set_name("kubernetes service");
  const http::Handler handler = [self](http::ResponseWriter w, http::Request r) {
    return self.handle(std::move(w), std::move(r));
  };
  http::ServerOptions options;
  options.http2 = http2::serve;
  const http::Server server(handler, options);
  co_return co_await server.listen_and_serve(std::move(address));
}

Task<> ApiServer::handle(http::ResponseWriter writer, http::Request request) const {
  const ApiServer self = *this;
  Call call{std::move(writer), std::move(request), {}, nullptr, {}};
  call.info = request_info(call.request);
  const std::string_view path = call.info.path;
  if (is_health(path)) co_return co_await answer_text(call.writer, "ok");
  if (path == "/openapi/v2") {
    // Nothing: a client that validates for itself then leaves it to the server.
    call.writer.header().set("Content-Type",
                             "application/com.github.proto-openapi.spec.v2.v1.0+protobuf");
    co_return;
  }
  Answer found;
  if (path.starts_with("/openapi/v3")) {
    found.body = openapi_at(path, self.registry().resources().published());
  } else if (std::optional<Value> document =
                 discovery_document(self.registry().resources(), path)) {
    found.body = std::move(*document);
  }
  if (found.body) co_return co_await self.answer(call, std::move(found));
  if (call.info.is_resource()) {
    call.kind =
        self.registry().resources().find(call.info.group, call.info.version, call.info.resource);
  }
  if (call.kind == nullptr ||
      (!call.kind->namespaced && call.info.resource != "namespaces" && !call.info.space.empty())) {
    if (path.starts_with("/api")) co_return co_await self.answer(call, no_such_resource());
    call.writer.write_header(404);
    co_return co_await answer_text(call.writer, "404 page not found\n");
  }
  co_await self.resource(call);
}

Task<> ApiServer::answer(Call& call, Answer answer) const {
  AnswerForm form = form_for(call.request);
  if (form == AnswerForm::kNone) {
    answer = not_acceptable();
    form = AnswerForm::kObject;
  }
  Value body = std::move(answer.body);
  const bool is_object = call.kind != nullptr && body["kind"].text() == call.kind->kind;
  if (form == AnswerForm::kTable && is_object && call.info.verb == Verb::kGet) {
    const std::array<Value, 1> one = {body};
    const Value meta =
        Value::empty_object().with("resourceVersion", metadata(body)["resourceVersion"]);
    body = table_of(*call.kind, one, meta,
                    table_options(call.info, registry().resources().columns_of(*call.kind)));
  }
  http::Header& header = call.writer.header();
  header.set("Audit-Id", registry().new_uid());
  header.set("Cache-Control", "no-cache, private");
  for (const std::string& warning : call.options.warnings) {
    std::string value = "299 - ";
    json::append_quoted(value, warning, false);
    header.add("Warning", value);
  }
  if (answer.retry_after > 0) {
    std::string seconds;
    engine::append_operand(seconds, answer.retry_after);
    header.set("Retry-After", seconds);
  }
  if (!is_object && is_long_list(body)) {
    header.set("Content-Type", kJson);
    call.writer.write_header(answer.code);
    co_return co_await write_long_list(call.writer, std::move(body));
  }
  std::optional<std::string> bytes;
  if (form == AnswerForm::kProtobuf) bytes = to_protobuf(body);
  const std::string_view type = form == AnswerForm::kYaml ? "application/yaml" : kJson;
  header.set("Content-Type", bytes ? kProtobufType : type);
  std::string text = bytes ? std::move(*bytes) : text_of(body, form, call.request, call.info);
  std::string length;
  engine::append_operand(length, uint64_t{text.size()});
  header.set("Content-Length", length);
  call.writer.write_header(answer.code);
  static_cast<void>(co_await call.writer.write(std::move(text)));
}

Task<> ApiServer::resource(Call& call) const {
  call.options.dry_run = call.info.query.get("dryRun") == "All";
  call.options.field_validation = call.info.query.get("fieldValidation");
  if (call.info.verb == Verb::kWatch) co_return co_await watch(call);
  if (call.info.subresource == "log") co_return co_await log(call);
  const bool has_own_way = !call.info.subresource.empty() && call.info.subresource != "status";
  Answer out;
  if (has_own_way) {
    out = co_await subresource(call);
    co_return co_await answer(call, std::move(out));
  }
  if (call.info.subresource == "status" && !call.kind->has_status) {
    co_return co_await answer(call, no_such_resource());
  }
  switch (call.info.verb) {
    case Verb::kGet:
      out = co_await registry().get(*call.kind, call.info.space, call.info.name);
      break;
    case Verb::kList:
      out = co_await list(call);
      break;
    case Verb::kCreate:
    case Verb::kUpdate:
    case Verb::kDelete:
      out = co_await write(call);
      break;
    case Verb::kPatch:
      out = co_await patch(call);
      break;
    case Verb::kDeleteCollection:
      out = co_await remove_collection(call);
      break;
    case Verb::kWatch:
    case Verb::kNone:
      out = method_not_allowed();
      break;
  }
  co_await answer(call, std::move(out));
}

// The request's body as an object, or a failure.
Task<Answer> ApiServer::read_body(Call& call, Value& into) const {
  const http::Body::All all = co_await call.request.body.read_all(kBodyMost);
  if (all.error) {
    if (all.text.size() >= kBodyMost) {
      co_return failure(413, "RequestEntityTooLarge", "Request entity too large: limit is 3145728");
    }
    co_return bad_request(all.error.message());
  }
  if (all.text.empty()) co_return Answer{};
  const std::string_view type = media_type(call.request.header.get("Content-Type"));
  if (type == "application/yaml") {
    json::Documents documents = json::parse_yaml_documents(all.text);
    if (!documents.error.empty()) co_return bad_request(std::move(documents.error));
    if (!documents.values.empty()) into = documents.values[0];
    co_return Answer{};
  }
  const bool speaks_protobuf = has_protobuf(*call.kind);
  if (type == kProtobufType && speaks_protobuf) {
    co_return read_protobuf(all.text, *call.kind, into);
  }
  if (!type.empty() && type != kJson && call.info.verb != Verb::kPatch) {
    std::string accepted = "application/json, application/yaml";
    if (speaks_protobuf) accepted.append(", ").append(kProtobufType);
    co_return unsupported_media_type(accepted);
  }
  json::Parsed parsed = json::parse(all.text);
  if (!parsed.value) {
    std::string kind = call.kind == nullptr ? std::string() : std::string(call.kind->kind);
    co_return bad_request(kind + " in version \"" + call.info.version +
                          "\" cannot be handled as a " + kind + ": " + parsed.error);
  }
  for (const std::string& path : parsed.duplicates) {
    std::string text = "duplicate field \"" + path + "\"";
    if (call.options.field_validation == "Strict") {
      co_return bad_request("strict decoding error: " + text);
    }
    if (call.options.field_validation != "Ignore") call.options.warnings.push_back(std::move(text));
  }
  into = std::move(parsed.value);
  co_return Answer{};
}

Task<Answer> ApiServer::write(Call& call) const {
  const Resource& kind = *call.kind;
  const RequestInfo& info = call.info;
  Value body;
  const Answer read = co_await read_body(call, body);
  if (read.failed()) co_return read;
  if (info.verb == Verb::kDelete) {
    if (!info.query.get("propagationPolicy").empty()) {
      body = body.with("propagationPolicy", info.query.get("propagationPolicy"));
    }
    const std::string_view grace = info.query.get("gracePeriodSeconds");
    if (!grace.empty()) {
      int64_t seconds = 0;
      std::from_chars(grace.data(), grace.data() + grace.size(), seconds);
      body = body.with("gracePeriodSeconds", seconds);
    }
    co_return co_await registry().remove(kind, info.space, info.name, body);
  }
  if (info.verb == Verb::kUpdate) {
    co_return co_await registry().update(kind, info, body, call.options);
  }
  if (!info.name.empty()) co_return method_not_allowed();
  if (kind.namespaced && info.space.empty()) {
    co_return bad_request("an empty namespace may not be set during creation");
  }
  std::string space;
  if (kind.namespaced) space = info.space;
  co_return co_await registry().create(kind, std::move(space), body, call.options);
}

Task<Answer> ApiServer::patch(Call& call) const {
  constexpr std::string_view kJsonPatch = "application/json-patch+json";
  constexpr std::string_view kMergePatch = "application/merge-patch+json";
  constexpr std::string_view kStrategicPatch = "application/strategic-merge-patch+json";
  const std::string type(media_type(call.request.header.get("Content-Type")));
  const bool strategic = type == kStrategicPatch;
  if (type != kJsonPatch && type != kMergePatch && !(strategic && call.kind->schema != nullptr)) {
    std::string accepted = std::string(kJsonPatch) + ", " + std::string(kMergePatch);
    if (call.kind->schema != nullptr) accepted += ", " + std::string(kStrategicPatch);
    co_return unsupported_media_type(accepted);
  }
  Value body;
  const Answer read = co_await read_body(call, body);
  if (read.failed()) co_return read;
  if (type == kJsonPatch && std::ssize(body.items()) > json::kPatchOperationsMax) {
    std::string message = "The allowed maximum operations in a JSON patch is ";
    engine::append_operand(message, json::kPatchOperationsMax);
    message += ", got ";
    engine::append_operand(message, uint64_t{body.size()});
    co_return failure(413, "RequestEntityTooLarge", std::move(message));
  }
  if (type == kMergePatch && !body.is_object()) co_return bad_request("Invalid JSON Patch");
  const Registry::Change change = [&](const Value& current) -> Answer {
    json::Patched patched;
    if (type == kJsonPatch) {
      patched = json::json_patch(current, body);
    } else if (strategic) {
      patched = strategic_merge(call.kind->schema, current, body);
    } else {
      patched.value = json::merge_patch(current, body);
    }
    if (patched.error) {
      if (type != kJsonPatch) return bad_request(patched.error.message());
      return failure(422, "Invalid",
                     "the server rejected our request due to an error in our request");
    }
    return {200, patched.value};
  };
  co_return co_await registry().modify(*call.kind, call.info, change, call.options);
}

}  // namespace sim::k8s
