package io.sunder.harness.cli;

import io.sunder.harness.extension.Extension;

/**
 * A class with picocli's {@code @Command} that another jar adds, by naming it in {@code
 * META-INF/services/io.sunder.harness.cli.Subcommand}. It is a service of its own and not part of an {@link Extension},
 * because JUnit tests and simulations load extensions without the command line.
 */
public interface Subcommand {}
