/** Tests that changes to a history that are irrelevant to safety do not change its safety verdict. */
package io.sunder.testkit.metamorphic;
