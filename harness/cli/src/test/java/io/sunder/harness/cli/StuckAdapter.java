package io.sunder.harness.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client program that works at first, and then makes no progress with the request that its argument names. */
public final class StuckAdapter {
    private static final int WORKING_REQUESTS = 20;

    private StuckAdapter() {}

    /** Passes requests on to the {@link JavaAdapter}, but responds to the stuck ones itself. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PipedOutputStream forwarded = new PipedOutputStream();
        System.setIn(new PipedInputStream(forwarded, 1 << 16));
        Thread adapter = new Thread(() -> JavaAdapter.main(arguments));
        adapter.setDaemon(true);
        adapter.start();
        int count = 0;
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            JsonNode request = JsonMapper.shared().readTree(line);
            if (request.path("do").asString().equals(arguments[0]) && ++count > WORKING_REQUESTS) {
                Thread.sleep(20);
                String response =
                        arguments[0].equals("poll") ? "\"records\":[]" : "\"error\":\"stuck\",\"definite\":true";
                System.out.println("{\"id\":" + request.path("id") + "," + response + "}");
            } else {
                forwarded.write((line + "\n").getBytes(StandardCharsets.UTF_8));
                forwarded.flush();
            }
        }
    }
}
