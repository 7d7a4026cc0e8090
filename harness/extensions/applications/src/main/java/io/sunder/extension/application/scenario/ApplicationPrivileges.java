package io.sunder.extension.application.scenario;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.Privilege.Kind;
import io.sunder.workloads.application.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Finds what an application does outside its run, which the user must trust. */
public final class ApplicationPrivileges {
    private final List<Privilege> found = new ArrayList<>();

    private ApplicationPrivileges() {}

    /** Returns the privileges, without running anything or opening a file. */
    public static List<Privilege> of(ApplicationSpec application) {
        ApplicationPrivileges privileges = new ApplicationPrivileges();
        privileges.addApplication(application);
        return List.copyOf(privileges.found);
    }

    /** The environment and the directory decide what a command runs, and the application gets the input files. */
    private void addApplication(ApplicationSpec application) {
        application.commands().forEach((key, command) -> add(Kind.COMMAND, "application, " + key, command));
        application
                .launches()
                .forEach(launch -> launch.image().ifPresent(image -> add(Kind.IMAGE, "application", image)));
        add(Kind.PROGRAM, "application, directory", application.directory().toString());
        application
                .environments()
                .forEach(variables -> new TreeMap<>(variables)
                        .forEach((name, value) -> found.add(Privilege.ofSetting("application, env", name, value))));
        application.bootstrap().ifPresent(address -> add(Kind.SETTING, "application, bootstrap", address));
        for (Application.Service service : application.services()) {
            service.address()
                    .ifPresent(address -> add(Kind.SETTING, "application, address of " + service.name(), address));
            service.port()
                    .ifPresent(port -> add(Kind.SERVER, "application, port of " + service.name(), port.toString()));
        }
        application.files().forEach(file -> add(Kind.SETTING, "application, input", file.toString()));
    }

    private void add(Kind kind, String origin, String detail) {
        found.add(new Privilege(kind, origin, detail));
    }
}
