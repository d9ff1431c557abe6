# The playground: one app with two backends, the page (web preset) and the desktop program (native).

if(NOT EXISTS "${ORRERY_DEPS}/fonts/fonttools")
  message(STATUS "The playground is left out: its fonts are missing. Run ./orrery setup.")
  return()
endif()

orrery_folders(ui run app looks stages panels shell backend)
