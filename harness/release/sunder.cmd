@rem Starts Sunder on Windows; see sunder.ps1.
@powershell -NoProfile -ExecutionPolicy Bypass -File "%~dp0sunder.ps1" %*
@exit /b %errorlevel%
