@echo off
rem Runs the grapevine command on Windows. It builds the command on the first run and after a change of the Git commit.
rem After editing Grapevine's own sources, delete cli\target\command\built.
setlocal
set "checkout=%~dp0"
set "output=%~dp0cli\target\command"
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"

set "commit=unknown"
for /f %%c in ('git -C "%checkout%." rev-parse HEAD 2^>nul') do set "commit=%%c"
set "built=never"
if exist "%output%\built" set /p built=<"%output%\built"
if "%built%"=="%commit%" goto run

echo grapevine: compiling, which takes a minute; an empty Maven repository is filled with some 300 MB first 1>&2
if exist "%output%\built" del "%output%\built"
for %%d in (lib laboratory) do if exist "%output%\%%d" rmdir /s /q "%output%\%%d"
pushd "%checkout%"
call mvn --batch-mode --no-transfer-progress --quiet -Pcommand -pl laboratory -am package 1>&2
set "status=%errorlevel%"
popd
if not "%status%"=="0" goto failed
>"%output%\built" echo %commit%

:run
rem The development network and the client commands must start quickly. config/launch explains the options.
set options=-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+ExitOnOutOfMemoryError
for %%n in (node peer shadow bench simulate sweep) do if "%~1"=="%%n" set options="@%checkout%config\node.options"
"%java%" -Djavax.net.ssl.trustStore=NONE %options% %GRAPEVINE_JAVA_OPTS% -jar "%output%\grapevine.jar" %*
exit /b %errorlevel%

:failed
echo grapevine: the build failed; see above 1>&2
exit /b 1
