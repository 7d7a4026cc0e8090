package io.sunder.histories.check.transaction;

import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Isolation;

/** Rules on the records of unfinished and aborted transactions, by the consumers' isolation level. */
public final class Visibility {
    private Visibility() {}

    /** Rules on the read of a record whose transaction aborted. */
    public static Ruling abortedRead(Contract contract) {
        return Ruling.permittedIf(
                contract.isolation() == Isolation.READ_UNCOMMITTED,
                new Setting("isolation", "read_uncommitted", "aborted records are visible"));
    }

    /** Rules on the read of a record before its transaction requested the commit. */
    public static Ruling precommittedRead(Contract contract) {
        return Ruling.permittedIf(
                contract.isolation() == Isolation.READ_UNCOMMITTED,
                new Setting("isolation", "read_uncommitted", "records of open transactions are visible"));
    }
}
