# Runs Sunder on Windows in its image, which is built from this directory at first use. Requires Docker with Linux containers.
# The current directory and those in the arguments are mounted; C:\runs becomes /c/runs. Returns the exit code of the command.

function Fail($message) {
    [Console]::Error.WriteLine("sunder: $message")
    exit 255
}

function ContainerPath($path) {
    $path = $path.Replace('\', '/')
    if ($path -match '^([A-Za-z]):(.*)') { '/' + $Matches[1].ToLower() + $Matches[2] } else { $path }
}

if (-not (Get-Command docker -ErrorAction Ignore)) { Fail 'there is no docker on the PATH; install Docker Desktop, or use WSL' }
$system = docker version --format '{{.Server.Os}}' 2>$null
if ($system -ne 'linux') { Fail 'no Docker engine for Linux containers is reachable; start Docker Desktop, or use WSL' }

$image = $env:SUNDER_IMAGE
if (-not $image) {
    $version = Get-Content -LiteralPath (Join-Path $PSScriptRoot 'VERSION') -ErrorAction Ignore
    if (-not $version) { Fail 'this is not an unpacked release; set SUNDER_IMAGE, or use the checkout in WSL' }
    $image = "sunder/sunder:$version"
    if (-not (docker images -q $image)) {
        [Console]::Error.WriteLine("sunder: building the image $image (first use)")
        $base = @(if ($env:SUNDER_BASE_IMAGE) { '--build-arg', "BASE=$env:SUNDER_BASE_IMAGE" })
        docker build -q -t $image @base $PSScriptRoot | Out-Null
        if ($LASTEXITCODE -ne 0) { Fail 'the image could not be built; see above' }
    }
}

# With -File, PowerShell splits --target=kafka:4.3.1 in two; the raw command line still has the intact argument.
$given = $args
$line = [Environment]::GetCommandLineArgs()
$at = [Array]::IndexOf($line, '-File')
if ($at -ge 0 -and $line[$at + 1] -match '(^|[\\/])sunder\.ps1$') { $given = @($line | Select-Object -Skip ($at + 2)) }

$here = (Get-Location).ProviderPath
$folders = @($here)
$arguments = @()
foreach ($each in $given) {
    # PowerShell parses a,b as an array.
    $word = $each -join ','
    $null = $word -match '(?s)^((?:--[a-z-]+=)?(?:kafka-home:)?)(.*)'
    $option, $path = $Matches[1], $Matches[2]
    if ($arguments -notcontains '--' -and $path -match '^([A-Za-z]:[\\/]|/|\.\.([\\/]|$)|[\w. -]*\\)') {
        $path = [IO.Path]::GetFullPath([IO.Path]::Combine($here, $path))
        $folder = $path
        while ($folder -and -not [IO.Directory]::Exists($folder)) { $folder = [IO.Path]::GetDirectoryName($folder) }
        if (-not $folder) { Fail "there is no drive or share for $path" }
        $folders += $folder
        $word = $option + (ContainerPath $path)
    }
    $arguments += $word
}

$options = @('--rm', '--init', '-i', '-w', (ContainerPath $here), '-v', 'sunder-maven:/home/sunder/.m2',
    '-e', 'SUNDER_INVALID=101', '-e', 'SUNDER_JAVA_OPTIONS', '-e', 'NO_COLOR')
foreach ($folder in $folders | Sort-Object -Unique) { $options += '-v', "${folder}:$(ContainerPath $folder)" }
if ($env:SUNDER_DOCKER_OPTIONS) { $options += -split $env:SUNDER_DOCKER_OPTIONS }

$command = if ($arguments[0] -eq 'report') { $arguments[1] } else { $arguments[0] }
if ($command -eq 'open') {
    docker run @options -e BROWSER=true $image @arguments | ForEach-Object {
        $line = $_ -replace '^file:///([a-z])/', 'file:///$1:/'
        $line
        if ($line -like 'file:*') { Start-Process $line }
    }
} else {
    # Both listen on localhost only.
    if ($command -in 'serve', 'broker') { $options += '--network', 'host' }
    $piped = $MyInvocation.PipelineLength -gt 1 -or [Console]::IsInputRedirected -or [Console]::IsOutputRedirected
    if (-not $piped) { $options += '-t' }
    docker run @options $image @arguments
}

# Docker itself can exit with 1, so the launcher in the image is configured to report "invalid" as 101.
if ($LASTEXITCODE -eq 101) { exit 1 }
if ($LASTEXITCODE -in 1, 125, 126, 127) { Fail "Docker failed to start or crashed (exit code $LASTEXITCODE); there is no verdict" }
exit $LASTEXITCODE
