# Starts Sunder on Windows: in its image, which is built from this folder at first use. Needs Docker with Linux containers.
# The current folder, and those that arguments name, are mounted; C:\runs is /c/runs there. Exit codes are those of the command.

function Fail($words) {
    [Console]::Error.WriteLine("sunder: $words")
    exit 255
}

function Inside($path) {
    $path = $path.Replace('\', '/')
    if ($path -match '^([A-Za-z]):(.*)') { '/' + $Matches[1].ToLower() + $Matches[2] } else { $path }
}

if (-not (Get-Command docker -ErrorAction Ignore)) { Fail 'there is no docker on the PATH; install Docker Desktop, or use WSL' }
$system = docker version --format '{{.Server.Os}}' 2>$null
if ($system -ne 'linux') { Fail 'no Docker engine for Linux containers answers; start Docker Desktop, or use WSL' }

$image = $env:SUNDER_IMAGE
if (-not $image) {
    $version = Get-Content -LiteralPath (Join-Path $PSScriptRoot 'VERSION') -ErrorAction Ignore
    if (-not $version) { Fail 'this is no unpacked release; name an image with SUNDER_IMAGE, or use the checkout in WSL' }
    $image = "sunder/sunder:$version"
    if (-not (docker images -q $image)) {
        [Console]::Error.WriteLine("sunder: building the image $image (first use)")
        $base = @(if ($env:SUNDER_BASE_IMAGE) { '--build-arg', "BASE=$env:SUNDER_BASE_IMAGE" })
        docker build -q -t $image @base $PSScriptRoot | Out-Null
        if ($LASTEXITCODE -ne 0) { Fail 'the image could not be built; see above' }
    }
}

# With -File, PowerShell cuts --target=kafka:4.3.1 in two; the command line still has it whole.
$given = $args
$line = [Environment]::GetCommandLineArgs()
$at = [Array]::IndexOf($line, '-File')
if ($at -ge 0 -and $line[$at + 1] -match '(^|[\\/])sunder\.ps1$') { $given = @($line | Select-Object -Skip ($at + 2)) }

$here = (Get-Location).ProviderPath
$folders = @($here)
$arguments = @()
foreach ($each in $given) {
    # PowerShell makes a list of a,b.
    $word = $each -join ','
    $null = $word -match '(?s)^((?:--[a-z-]+=)?(?:kafka-home:)?)(.*)'
    $option, $path = $Matches[1], $Matches[2]
    if ($arguments -notcontains '--' -and $path -match '^([A-Za-z]:[\\/]|/|\.\.([\\/]|$)|[\w. -]*\\)') {
        $path = [IO.Path]::GetFullPath([IO.Path]::Combine($here, $path))
        $folder = $path
        while ($folder -and -not [IO.Directory]::Exists($folder)) { $folder = [IO.Path]::GetDirectoryName($folder) }
        if (-not $folder) { Fail "there is no drive or share for $path" }
        $folders += $folder
        $word = $option + (Inside $path)
    }
    $arguments += $word
}

$options = @('--rm', '--init', '-i', '-w', (Inside $here), '-v', 'sunder-maven:/home/sunder/.m2',
    '-e', 'SUNDER_INVALID=101', '-e', 'SUNDER_JAVA_OPTIONS', '-e', 'NO_COLOR')
foreach ($folder in $folders | Sort-Object -Unique) { $options += '-v', "${folder}:$(Inside $folder)" }
if ($env:SUNDER_DOCKER_OPTIONS) { $options += -split $env:SUNDER_DOCKER_OPTIONS }

if ($arguments[0] -eq 'open') {
    docker run @options -e BROWSER=true $image @arguments | ForEach-Object {
        $line = $_ -replace '^file:///([a-z])/', 'file:///$1:/'
        $line
        if ($line -like 'file:*') { Start-Process $line }
    }
} else {
    # Both listen on localhost only.
    if ($arguments[0] -in 'serve', 'broker') { $options += '--network', 'host' }
    $piped = $MyInvocation.PipelineLength -gt 1 -or [Console]::IsInputRedirected -or [Console]::IsOutputRedirected
    if (-not $piped) { $options += '-t' }
    docker run @options $image @arguments
}

# Docker itself ends with 1, too; so the launcher in the image was told to say "invalid" with 101.
if ($LASTEXITCODE -eq 101) { exit 1 }
if ($LASTEXITCODE -in 1, 125, 126, 127) { Fail "Docker could not start or broke down (exit code $LASTEXITCODE); that is no verdict" }
exit $LASTEXITCODE
