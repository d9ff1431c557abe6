# cmake/install.cmake: what an installed Orrery is made of, and the archives that ./orrery package
# makes of it with CPack: a .tar.xz and a .deb. The page comes from the build of the preset "web", if
# there is one.

include(GNUInstallDirs)

set(docs "${orrery_BINARY_DIR}/docs")
add_custom_command(
  OUTPUT "${docs}/THIRD_PARTY_NOTICES.txt"
  COMMAND "${CMAKE_COMMAND}" "-DDEPS=${ORRERY_DEPS}" "-DOUT=${docs}/THIRD_PARTY_NOTICES.txt"
    -P "${orrery_SOURCE_DIR}/web/write_notices.cmake"
  DEPENDS web/write_notices.cmake
  VERBATIM
)
add_custom_target(notices DEPENDS "${docs}/THIRD_PARTY_NOTICES.txt")
add_dependencies(orrery notices)
install(TARGETS orrery RUNTIME)

# What shells and man read, as the program itself prints it.
set(prints
  "manual=share/man/man1/orrery.1"
  "completion bash=share/bash-completion/completions/orrery"
  "completion zsh=share/zsh/site-functions/_orrery"
  "completion fish=share/fish/vendor_completions.d/orrery.fish"
)
foreach(print IN LISTS prints)
  string(REGEX MATCH "^(.+)=(.+)/(.+)$" matched "${print}")
  separate_arguments(words UNIX_COMMAND "${CMAKE_MATCH_1}")
  set(file "${docs}/${CMAKE_MATCH_2}/${CMAKE_MATCH_3}")
  install(CODE "
    file(MAKE_DIRECTORY \"${docs}/${CMAKE_MATCH_2}\")
    execute_process(COMMAND \"$<TARGET_FILE:orrery>\" ${words} OUTPUT_FILE \"${file}\" COMMAND_ERROR_IS_FATAL ANY)")
  install(FILES "${file}" DESTINATION "${CMAKE_MATCH_2}")
endforeach()

# For projects with programs of their own: every room in one archive, and the headers.
get_property(rooms GLOBAL PROPERTY ORRERY_ROOMS)
list(FILTER rooms EXCLUDE REGEX "^web_")
set(script "create ${orrery_BINARY_DIR}/liborrery.a\n")
foreach(name IN LISTS rooms ITEMS orrery_cli scenarios schema third_party_fmt third_party_yaml)
  string(APPEND script "addlib $<TARGET_FILE:${name}>\n")
endforeach()
file(GENERATE OUTPUT "${orrery_BINARY_DIR}/liborrery.txt" CONTENT "${script}save\nend\n")
add_custom_command(
  OUTPUT "${orrery_BINARY_DIR}/liborrery.a"
  COMMAND sh -c "\"$0\" -M <liborrery.txt && \"$1\" --strip-debug liborrery.a" "${CMAKE_AR}" "${CMAKE_STRIP}"
  WORKING_DIRECTORY "${orrery_BINARY_DIR}"
  DEPENDS orrery ${rooms} "${orrery_BINARY_DIR}/liborrery.txt"
  VERBATIM
)
add_custom_target(liborrery ALL DEPENDS "${orrery_BINARY_DIR}/liborrery.a")
install(FILES "${orrery_BINARY_DIR}/liborrery.a" DESTINATION lib)
install(DIRECTORY engine sim DESTINATION include/orrery FILES_MATCHING PATTERN "*.h")
include(CMakePackageConfigHelpers)
write_basic_package_version_file("${orrery_BINARY_DIR}/orrery-config-version.cmake" COMPATIBILITY SameMajorVersion)
install(FILES cmake/orrery-config.cmake "${orrery_BINARY_DIR}/orrery-config-version.cmake" DESTINATION lib/cmake/orrery)
install(FILES LICENSE README.md CHANGELOG.md "${docs}/THIRD_PARTY_NOTICES.txt" TYPE DOC)
install(DIRECTORY docs examples TYPE DOC)
install(DIRECTORY "${orrery_SOURCE_DIR}/build/web/page" DESTINATION "${CMAKE_INSTALL_DATADIR}/orrery" OPTIONAL)

set(CPACK_PACKAGE_NAME orrery)
set(CPACK_PACKAGE_VENDOR "The Orrery authors")
set(CPACK_PACKAGE_CONTACT "The Orrery authors")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Deterministic playground for distributed systems")
set(CPACK_PACKAGE_DESCRIPTION "Runs whole clusters in one process, step by step, forth and back: goroutines,
HTTP/2, gRPC, containers and Kubernetes; and searches their schedules for failures.")
set(CPACK_RESOURCE_FILE_LICENSE "${orrery_SOURCE_DIR}/LICENSE")
set(CPACK_GENERATOR TXZ DEB)
set(CPACK_STRIP_FILES ON)
set(CPACK_VERBATIM_VARIABLES ON)
string(TOLOWER "${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR}" system)
set(CPACK_PACKAGE_FILE_NAME "orrery-${PROJECT_VERSION}-${system}")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
include(CPack)
