package io.sunder.harness.fault.admin;

import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.fault.HealCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A temporary change to the configuration of one resource. */
public final class SettingsChange {
    private final Administrator administrator;
    private final SettingsOwner owner;
    private final Map<String, String> values;
    private final Map<String, Optional<String>> before = new HashMap<>();

    public SettingsChange(Administrator administrator, SettingsOwner owner, Map<String, String> values) {
        this.administrator = administrator;
        this.owner = owner;
        this.values = Map.copyOf(values);
    }

    /** Applies the change. The old values are saved first, so that a failed change can be undone too. */
    public void apply() {
        Map<String, String> found = administrator.settings(owner);
        values.keySet().forEach(name -> before.put(name, Optional.ofNullable(found.get(name))));
        Map<String, Optional<String>> changes = new HashMap<>();
        values.forEach((name, value) -> changes.put(name, Optional.of(value)));
        administrator.change(owner, changes);
    }

    /** Returns whether the cluster reports the new values. */
    public boolean isApplied() {
        return administrator.settings(owner).entrySet().containsAll(values.entrySet());
    }

    /** Restores the values that {@link #apply()} saved, unless there are none or they were already restored. */
    void undo(HealCheck check) {
        if (!before.isEmpty()) {
            administrator.change(owner, before);
            if (!check.awaitEnd(() -> !stillChanged().isEmpty())) {
                throw new AdminException(owner + " still reports the fault's value of " + stillChanged());
            }
            before.clear();
        }
    }

    private List<String> stillChanged() {
        Map<String, String> now = administrator.settings(owner);
        return values.entrySet().stream()
                .filter(setting -> setting.getValue().equals(now.get(setting.getKey())))
                .filter(setting -> !Optional.of(setting.getValue()).equals(before.get(setting.getKey())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
