# Writes OUT: the licences of what is built into the program, as their authors wrote them. DEPS is where
# setup linked the third-party sources.
set(parts
  "Dear ImGui=imgui/imgui/LICENSE.txt"
  "ImPlot=imgui/implot/LICENSE"
  "SDL=sdl2/LICENSE.txt"
  "zlib=zlib/LICENSE"
  "LZMA SDK=lzma/LICENSE.txt"
  "libyaml=libyaml/License"
  "Kubernetes=kubernetes/LICENSE"
  "fmt=headers/usr/share/doc/libfmt-dev/copyright"
  "CLI11=headers/usr/share/doc/libcli11-dev/copyright"
  "JSON for Modern C++=headers/usr/share/doc/nlohmann-json3-dev/copyright"
  "Emscripten=emscripten/usr/share/doc/emscripten/copyright"
  "musl=emscripten/usr/share/emscripten/system/lib/libc/musl/COPYRIGHT"
  "Inter=fonts/Inter-LICENSE.txt"
  "JetBrains Mono=fonts/JetBrainsMono-LICENSE.txt"
  "Droid Sans Fallback=fonts/DroidSansFallback-LICENSE.txt"
)
file(WRITE "${OUT}" "Orrery is built with the work of others. Their names, and their licences:\n")
file(APPEND "${OUT}" "\n\n==== GNU C Library and GCC's libraries ====\n
The program for Linux is linked with them. They are free software under the GNU Lesser General Public
License 2.1 and the GNU General Public License 3 with the GCC Runtime Library Exception. Debian has their
sources, as the packages glibc and gcc-12. Whoever wants to link the program with others builds it from
its own source.\n")
foreach(part IN LISTS parts)
  string(REGEX MATCH "^(.+)=(.+)$" matched "${part}")
  set(name "${CMAKE_MATCH_1}")
  set(file "${DEPS}/${CMAKE_MATCH_2}")
  if(EXISTS "${file}")
    file(READ "${file}" text)
    file(APPEND "${OUT}" "\n\n==== ${name} ====\n\n${text}")
  endif()
endforeach()
