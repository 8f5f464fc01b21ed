@echo off
rem Runs a command of Hypha on Windows, with the jars in ..\lib and ..\functions.
setlocal DisableDelayedExpansion
for %%F in ("%~dp0..") do set "ROOT=%%~fF"

set "JAVA="
if defined JAVA_HOME call :try_java "%JAVA_HOME%"
for /d %%D in ("%ProgramFiles%\Eclipse Adoptium\*" "%ProgramFiles%\Java\*" "%ProgramFiles%\Microsoft\*" "%USERPROFILE%\.jdks\*") do call :try_java "%%~D"
for %%J in (java.exe) do call :try_java "%%~dp$PATH:J.."
if defined JAVA goto found
echo hypha: no Java 25 or later in JAVA_HOME or on the PATH; install one, and set JAVA_HOME 1>&2
exit /b 1

:found
rem The samples are not in lib, so that the nodes of a real cluster do not offer their functions.
set "SAMPLES=programs"
for %%C in (quickstart sample dev) do if "%~1"=="%%C" set "SAMPLES=samples"

rem Only the values of these options are read here. Java gets all arguments as they were typed.
set "GIVEN="
set "FIRST="
if "%~1"=="run" goto run
:scan
set "WORD=%~1"
if not defined WORD goto run
set "WORD=%WORD:"=%"
if "%WORD%"=="--" goto run
shift
if "%WORD%"=="--class-path" goto given
if not "%WORD%"=="--class-path-first" goto scan
set "FIRST=%FIRST%%~1;"
goto scan
:given
set "GIVEN=%GIVEN%%~1;"
goto scan

:run
"%JAVA%" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow "-Dhypha.home=%ROOT%" -cp "%FIRST%%ROOT%\lib\*;%GIVEN%%ROOT%\functions\*;%ROOT%\samples\lib\%SAMPLES%.jar" dev.hypha.cli.internal.classpath.WindowsStart %*
exit /b %ERRORLEVEL%

:try_java
if defined JAVA exit /b
if not exist "%~1\bin\java.exe" exit /b
if not exist "%~1\release" exit /b
set "VERSION=0"
for /f "usebackq tokens=1,2 delims==" %%A in ("%~1\release") do if "%%A"=="JAVA_VERSION" set VERSION=%%B
set "VERSION=%VERSION:"=%"
for /f "delims=.-" %%V in ("%VERSION%") do if %%V GEQ 25 set "JAVA=%~1\bin\java.exe"
exit /b
