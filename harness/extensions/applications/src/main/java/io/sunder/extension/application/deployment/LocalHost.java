package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.ConnectionTable;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.cluster.RunningProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs programs as processes of this machine. */
final class LocalHost implements RunningProgram.Host {
    @Override
    public RunningProgram start(String name, String command, Path directory, Map<String, String> variables, Path log) {
        return ProcessSession.start(command, directory, variables, log);
    }

    @Override
    public List<TcpConnection> connections() {
        return ConnectionTable.toThisProcess();
    }

    @Override
    public List<TcpConnection> connections(Set<Long> processes) {
        return ConnectionTable.of(processes).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public <T> T outside(RunningProgram.Work<T> work) throws InterruptedException {
        return work.run(path -> path);
    }

    @Override
    public boolean observe(RunningProgram.EffectObserver observer) {
        return false;
    }
}
