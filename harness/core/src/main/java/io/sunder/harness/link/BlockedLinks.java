package io.sunder.harness.link;

import java.util.Set;

/**
 * The links on which nothing passes in at least one direction.
 *
 * @param all these links, on which no request can get a response
 * @param withoutRequests those of them on which no request even arrives
 */
public record BlockedLinks(Set<LinkId> all, Set<LinkId> withoutRequests) {
    public BlockedLinks {
        all = Set.copyOf(all);
        withoutRequests = Set.copyOf(withoutRequests);
    }
}
