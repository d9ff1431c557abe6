// `play`: serves the playground's page, as it was installed, to this machine.
//
// Concept: a simulated web server behind the gateway's real sockets, which answer this machine
// alone. The page lies in share/orrery/page beside the program's folder, or in the build of a
// checkout. The Node build has no sockets; its package brings a server.

#include <fmt/format.h>

#include <filesystem>
#include <map>

#include "sim/cli/cli.h"
#include "sim/http/server.h"
#include "sim/net/cluster.h"
#include "sim/scenario/wording.h"

#if !defined(__EMSCRIPTEN__)
#include "sim/gateway/gateway.h"
#endif

namespace sim::cli {
namespace {

#if defined(__EMSCRIPTEN__)

int play(const std::string& /*port*/) {
  throw UsageError("play: this build has no sockets");
}

#else

namespace fs = std::filesystem;

constexpr uint16_t kFirstPort = 8080;
constexpr uint16_t kPortsTried = 100;
constexpr uint16_t kSimulatedPort = 80;
constexpr std::string_view kHost = "page";

struct File {
  std::string_view type;
  std::string bytes;
};

/// What is served, by path. It outlives the world that serves it.
std::map<std::string, File, std::less<>>& files() {
  static std::map<std::string, File, std::less<>> all;
  return all;
}

std::string_view type_of(const fs::path& file) {
  constexpr std::pair<std::string_view, std::string_view> kTypes[] = {
      {".css", "text/css; charset=utf-8"},       {".html", "text/html; charset=utf-8"},
      {".js", "text/javascript; charset=utf-8"}, {".mjs", "text/javascript; charset=utf-8"},
      {".txt", "text/plain; charset=utf-8"},     {".wasm", "application/wasm"},
  };
  for (const auto& [ending, type] : kTypes) {
    if (file.extension() == ending) return type;
  }
  return "application/octet-stream";
}

// Empty if there is none. That of a project with programs of its own goes first.
fs::path find_page() {
  std::error_code error;
  const fs::path self = fs::read_symlink("/proc/self/exe", error);
  const fs::path program = self.parent_path();
  for (const fs::path& folder :
       {fs::path(self.string() + "-page"), program / "../share/orrery/page",
        program / "../../web/page", fs::path("/usr/share/orrery/page"),
        fs::path("/share/orrery/page")}) {
    if (fs::is_regular_file(folder / "index.html", error)) return folder;
  }
  return {};
}

engine::Task<> answer(http::ResponseWriter writer, http::Request request) {
  const bool reads = request.method == "GET" || request.method == "HEAD";
  if (!reads) {
    writer.header().set("Allow", "GET, HEAD");
    co_return co_await http::answer_error(writer, "Method Not Allowed", 405);
  }
  const std::string path = http::path_unescape(request.url.path).value_or(std::string());
  const auto found = files().find(path == "/" ? "/index.html" : path);
  if (found == files().end()) co_return co_await http::not_found(writer, request);
  writer.header().set("Content-Type", found->second.type);
  writer.header().set("Content-Length", std::to_string(found->second.bytes.size()));
  writer.header().set("Cache-Control", "no-cache");
  writer.header().set("X-Content-Type-Options", "nosniff");
  std::string bytes = found->second.bytes;
  static_cast<void>(co_await writer.write(std::move(bytes)));
}

engine::Task<> serve_page() {
  const http::Server server(answer);
  static_cast<void>(co_await server.listen_and_serve(fmt::format(":{}", kSimulatedPort)));
}

void set_up() {
  auto& cluster = *new net::Cluster;
  node::Machine::Options options;
  options.name = kHost;
  options.memory_bytes = int64_t{1} << 32;
  node::Unit unit;
  unit.name = kHost;
  unit.main = serve_page;
  cluster.add_machine(options).add_unit(unit);
  cluster.boot();
}

// At `port`, or at the first free one. Gives the address.
std::string listen(gateway::Gateway& gateway, const std::string& wanted) {
  gateway::Endpoint endpoint;
  endpoint.simulated.node = kHost;
  endpoint.simulated.port = kSimulatedPort;
  endpoint.simulated.protocol = "http";
  const uint64_t only = wanted.empty() ? 0 : read_whole_number("play: --port", wanted);
  if (!wanted.empty() && (only == 0 || only > UINT16_MAX)) {
    throw UsageError(fmt::format("play: --port: expected 1 to {}, found {}", UINT16_MAX, only));
  }
  std::string problem;
  for (int i = 0; i < (wanted.empty() ? kPortsTried : 1); ++i) {
    const uint16_t port =
        wanted.empty() ? static_cast<uint16_t>(kFirstPort + i) : static_cast<uint16_t>(only);
    endpoint.real = {net::kLoopbackIp, port};
    problem = gateway.listen(endpoint);
    if (problem.empty()) return net::address_text(endpoint.real);
  }
  throw UsageError(
      fmt::format("play: cannot listen at {}: {}", net::address_text(endpoint.real), problem));
}

int play(const std::string& port) {
  const fs::path folder = find_page();
  if (folder.empty()) {
    throw UsageError(
        "play: the page is not installed: there is no share/orrery/page beside the program's "
        "folder");
  }
  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    if (!entry.is_regular_file()) continue;
    files()["/" + entry.path().filename().string()] = {type_of(entry.path()),
                                                       read_file(entry.path().string())};
  }
  engine::RunOptions options;
  options.world.trace = engine::TraceLevel::kOff;
  engine::Run run(options, set_up);
  gateway::Gateway gateway(run, {},
                           [](engine::Stream, std::string_view text) { print_error(text); });
  const std::string address = listen(gateway, port);
  const gateway::Fd stop = gateway::stop_signals();
  print_out(fmt::format("Orrery is at http://{}/ (Ctrl-C ends it)\n", address));
  const gateway::Stop why = gateway.serve(stop);
  if (why == gateway::Stop::kSignal) return kExitOk;
  print_error("play: the server has ended\n");
  return kExitInvariant;
}

#endif

}  // namespace

std::function<int()> play_verb(Options& options) {
  auto port = std::make_shared<std::string>();
  options.value("--port", *port, "Where; else the first free one from 8080 on");
  return [port] { return play(*port); };
}

}  // namespace sim::cli
