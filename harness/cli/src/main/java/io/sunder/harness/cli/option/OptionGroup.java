package io.sunder.harness.cli.option;

import io.sunder.harness.error.UsageException;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A mixin whose options apply to only one form of its command. The help lists them under a heading of their own. */
public interface OptionGroup {
    /** Returns the form to which the options apply, such as {@code a campaign}. */
    String form();

    /** Returns the groups of a command, in the order of their declaration. */
    static List<OptionGroup> of(CommandSpec command) {
        return command.mixins().values().stream()
                .map(CommandSpec::userObject)
                .filter(OptionGroup.class::isInstance)
                .map(OptionGroup.class::cast)
                .toList();
    }

    /** Returns the options that this group adds to a command, including those of its own mixins. */
    default List<OptionSpec> optionsIn(CommandSpec command) {
        return command.mixins().values().stream()
                .filter(mixin -> equals(mixin.userObject()))
                .flatMap(mixin -> mixin.options().stream())
                .toList();
    }

    /**
     * Refuses the options of this group, since the command has another form.
     *
     * @param advice how to get the form to which they apply
     * @throws UsageException if the command line has one of them
     */
    default void refuseIn(CommandSpec command, String advice) {
        for (OptionSpec option : optionsIn(command)) {
            if (command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new UsageException(option.longestName() + " is only for " + form() + "; " + advice);
            }
        }
    }
}
