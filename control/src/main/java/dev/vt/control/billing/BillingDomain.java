package dev.vt.control.billing;

import dev.vt.control.billing.budget.BudgetFeature;
import dev.vt.control.billing.metering.Metering;
import dev.vt.control.billing.price.PriceFeature;
import dev.vt.control.billing.price.PriceLists;
import dev.vt.control.billing.statement.StatementFeature;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ServerContext;
import java.util.List;

/** Connects the features of the billing domain. */
public final class BillingDomain {
    private BillingDomain() {}

    public static List<Feature> features(ClusterDomain cluster) {
        ServerContext context = cluster.context;
        Metering metering = new Metering(cluster.store, context.clock());
        PriceLists prices = new PriceLists(context.state());
        return List.of(
                new PriceFeature(context, prices),
                new StatementFeature(context, metering, prices),
                new BudgetFeature(context, metering, prices));
    }
}
