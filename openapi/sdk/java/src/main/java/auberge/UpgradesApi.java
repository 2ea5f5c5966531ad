// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class UpgradesApi {
    private final Transport transport;

    UpgradesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Begin an upgrade.
     *
     * Checks the cluster, and sets a barrier in each group whose rules change. These groups refuse changes until
     * their nodes run the new program. Create a backup first, and restart the nodes once the state is
     * {@code waiting_for_restarts}; {@code auberge upgrade} guides you through these steps. Repeating the request sets the
     * barriers that are missing. A token from {@code /v1/cluster/token} is accepted.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterUpgradePlan begin(ClusterUpgradeBegin body) {
        return begin(body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterUpgradePlan begin(ClusterUpgradeBegin body, BeginUpgradeParams params) {
        return begin(body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterUpgradePlan begin(ClusterUpgradeBegin body, BeginUpgradeParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/upgrade", List.of(), params, body, true), options, ClusterUpgradePlan.class);
    }

    /**
     * Call an upgrade off.
     *
     * Lifts the barriers, so that the groups continue with the rules that they had. Refused while a node runs the
     * new rules, and once a group has activated them. A token from {@code /v1/cluster/token} is accepted.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterUpgrade cancel() {
        return cancel(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterUpgrade cancel(RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/upgrade/cancel", List.of(), null, null, true), options, ClusterUpgrade.class);
    }

    /**
     * Get the state of upgrades.
     *
     * The rules that the services run, the program of each node, the upgrade in progress, and the last completed
     * one.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterUpgrade get() {
        return get(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterUpgrade get(RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/upgrade", List.of(), null, null, false), options, ClusterUpgrade.class);
    }
}
