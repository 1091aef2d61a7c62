package dev.vt.cli;

import static dev.vt.cli.Fixtures.ENV;
import static dev.vt.cli.Fixtures.ORG;
import static dev.vt.cli.Fixtures.mutation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The base class of golden cases. Each command has cases for success, no change, an empty result and common errors, as
 * text and as JSON.
 */
abstract class GoldenCases {
    static final String O = "/v1/orgs/" + ORG;
    static final String E = O + "/envs/" + ENV;
    static final String[] NONE = {};
    static final String CANARY = "vt_pat_canary-of-the-server";

    /** @param setup the server's responses in addition to the default target */
    record Case(String name, String command, Consumer<StubApi> setup) {
        @Override
        public String toString() {
            return name;
        }
    }

    private final List<Case> cases = new ArrayList<>();

    static List<Case> all() {
        List<GoldenCases> groups = List.of(
                new LocalGoldens(),
                new TenantGoldens(),
                new GrantGoldens(),
                new DeployGoldens(),
                new OutcomeGoldens(),
                new InstanceGoldens(),
                new TopGoldens(),
                new TaskGoldens(),
                new SsoGoldens(),
                new OverviewGoldens(),
                new AlertGoldens(),
                new BillingGoldens(),
                new VolumeGoldens(),
                new PostgresGoldens(),
                new PreviewGoldens(),
                new VmGoldens(),
                new RegionGoldens(),
                new DiskGoldens(),
                new SiteGoldens(),
                new SiteToolsGoldens(),
                new SiteDeployGoldens(),
                new SiteFleetGoldens(),
                new SitePromotionGoldens(),
                new SiteBackupGoldens(),
                new SiteMoveGoldens(),
                new BackupGoldens(),
                new NetworkGoldens(),
                new HttpsGoldens(),
                new RegistryGoldens(),
                new ClusterGoldens(),
                new PlacementGoldens(),
                new ConsoleGoldens(),
                new ConfigGoldens());
        groups.forEach(GoldenCases::define);
        return groups.stream().flatMap(group -> group.cases.stream()).toList();
    }

    /** Calls {@link #text} or {@link #both} for each case. */
    abstract void define();

    /** Adds a case with text output only. */
    void text(String name, String command, Consumer<StubApi> setup) {
        cases.add(new Case(name, command, setup));
    }

    void text(String name, String command) {
        text(name, command, api -> {});
    }

    /** Adds a case with text output and one with JSON output. */
    void both(String name, String command, Consumer<StubApi> setup) {
        text(name, command, setup);
        int end = command.indexOf(" -- ");
        String json = end < 0 ? command + " --json" : command.substring(0, end) + " --json" + command.substring(end);
        text(name + "-json", json, setup);
    }

    void both(String name, String command) {
        both(name, command, api -> {});
    }

    static void changed(StubApi api, String call, String operation, String resource, String... ids) {
        api.on(call, mutation(operation, "applied", resource, NONE, ids));
    }
}
