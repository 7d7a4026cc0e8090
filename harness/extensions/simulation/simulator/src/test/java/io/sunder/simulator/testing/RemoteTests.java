package io.sunder.simulator.testing;

import io.sunder.simulator.SimulatorJvm;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.kernel.SimulationFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Runs test methods in the simulator's JVM. A request is a line with a class, a method, a number of seeds and the
 * method's directories, separated by tabs. Without seeds, the method is called outside any simulation.
 */
public final class RemoteTests {
    static final String PASSED = "[remote test passed]";
    static final String FAILED = "[remote test failed]";

    private RemoteTests() {}

    public static void main(String[] arguments) throws IOException {
        SimulatorJvm.initialize(field -> field.startsWith("io.sunder.") && !field.endsWith("Unrestored"));
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            try {
                run(List.of(line.split("\t", -1)));
                System.out.println(PASSED);
            } catch (Exception | Error e) {
                e.printStackTrace(System.out);
                System.out.println(e instanceof SimulationFailure failure ? failure.stacks() + FAILED : FAILED);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static void run(List<String> request) throws Exception {
        int seeds = Integer.parseInt(request.get(2));
        if (seeds == 0) {
            bind(request, 0).run();
        }
        for (int seed = 1; seed <= seeds; seed++) {
            System.out.println("seed " + seed);
            Simulations.run(seed, bind(request, seed));
        }
    }

    private static Simulation.Program bind(List<String> request, int seed) throws Exception {
        List<Path> directories = new ArrayList<>();
        for (String directory : request.subList(3, request.size())) {
            directories.add(Files.createDirectories(Path.of(directory, "seed-" + seed)));
        }
        Class<?> type = Class.forName(request.get(0));
        Constructor<?> constructor = type.getDeclaredConstructor();
        Method method = type.getDeclaredMethod(
                request.get(1),
                Collections.nCopies(directories.size(), Path.class).toArray(new Class<?>[0]));
        constructor.setAccessible(true);
        method.setAccessible(true);
        return () -> {
            try {
                method.invoke(constructor.newInstance(), directories.toArray());
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw (Exception) e.getCause();
            }
        };
    }
}
