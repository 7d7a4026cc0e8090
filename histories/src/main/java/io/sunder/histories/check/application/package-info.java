/**
 * Checks an application under test. The history decides which results are lost, duplicated, unexpected or out of
 * order. The protocol trace only explains these findings, and shows the risky settings of the clients.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.application;
