/** The broker and controller servers: request handlers, threads, startup, shutdown and disk failure handling. */
@NullMarked
package io.sunder.broker.server;

import org.jspecify.annotations.NullMarked;
