@echo off
rem The trimaran command for Windows. It runs an unpacked archive, or what "mvn package" has built in a checkout.
rem
rem   TRIMARAN_JAVA_HOME  the JDK to use (default: a JDK 25 or newer in JAVA_HOME, or else on the PATH)
rem   TRIMARAN_JAVA_OPTS  additional JVM flags, which override the defaults (example: -Xmx2g)
rem
rem dev.trimaran.base.hosting.Launcher assembles the same command line for the processes that a subcommand starts.
setlocal
set "t_here=%~dp0"
set "t_lib=%t_here%..\lib"
set "t_options=%t_here%..\lib\jvm"
if exist "%t_here%pom.xml" set "t_lib=%t_here%packaging\distribution\target\lib"
if exist "%t_here%pom.xml" set "t_options=%t_here%packaging\scripts\jvm"
set "t_error=nothing is built yet; run: mvn -DskipTests package"
if not exist "%t_lib%\*trimaran-cli*.jar" goto fail

set "t_error='%~1' is not available on Windows; run it on Linux or macOS, or in WSL"
for %%c in (bench chaos package train) do if "%~1"=="%%c" goto fail

set t_jdk=
if defined TRIMARAN_JAVA_HOME call :consider "%TRIMARAN_JAVA_HOME%"
set "t_error=TRIMARAN_JAVA_HOME does not name a JDK 25 or newer; correct or unset it"
if defined TRIMARAN_JAVA_HOME if not defined t_jdk goto fail
if defined JAVA_HOME call :consider "%JAVA_HOME%"
for %%j in (java.exe) do call :consider "%%~dp$PATH:j.."
set "t_error=no JDK 25 or newer is in JAVA_HOME or on the PATH; install one, for example from https://adoptium.net, or set TRIMARAN_JAVA_HOME"
if not defined t_jdk goto fail

set t_kind=cli
set t_collector=serial
if "%~1"=="learn" set t_kind=learn
for %%c in (server etcd trace) do if "%~1"=="%%c" set t_kind=server
if %t_kind%==server set t_collector=g1
set t_flags="@%t_options%\common.options" "@%t_options%\%t_collector%.options" "@%t_options%\%t_kind%.options"
rem The output is UTF-8.
chcp 65001 >nul 2>&1 <nul
rem java.exe would convert the arguments to the ANSI code page, and expand * and ?. A variable arrives unchanged.
set t_arguments=%*
"%t_jdk%\bin\java.exe" -Dtrimaran.arguments=t_arguments %t_flags% %TRIMARAN_JAVA_OPTS% "-Dtrimaran.command=%~0" "-Dtrimaran.launcher=%~f0" "-Dtrimaran.options=%t_options%" "-Dtrimaran.jars=%t_lib%" -cp "%t_lib%\*" dev.trimaran.%t_kind%.Main %*
exit /b %errorlevel%

rem Selects a JDK 25 or newer, unless one is already selected.
:consider
if defined t_jdk exit /b
if not exist "%~1\bin\java.exe" exit /b
if not exist "%~1\release" exit /b
set t_found="0
for /f "usebackq tokens=1,2 delims==.-" %%a in ("%~1\release") do if "%%a"=="JAVA_VERSION" set t_found=%%b
set t_found=%t_found:"=%
if %t_found% LSS 25 exit /b
set "t_jdk=%~1"
exit /b

:fail
>&2 echo trimaran: %t_error%
exit /b 1
