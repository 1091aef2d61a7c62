package dev.vt.control.framework.resource;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.PageRequest;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.eventlog.Owner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jdbi.v3.core.statement.Query;
import org.jspecify.annotations.Nullable;

/**
 * Builds the query for one page of a view, ordered by id. Used by one thread.
 *
 * <pre>{@code ListQuery.of("apps").in(call.org()).filter(call, "name").live(call).page(call, handle, mapper)}</pre>
 */
public final class ListQuery {
    private final String select;
    private final StringBuilder where = new StringBuilder("TRUE");
    private final Map<String, Object> bindings = new LinkedHashMap<>();
    private @Nullable String siteColumn;
    private boolean sharedByEnvs;

    private ListQuery(String select) {
        this.select = select;
    }

    /** @param from a view, or a join with unambiguous column names; it must have a column {@code id} */
    public static ListQuery of(String from) {
        return new ListQuery("SELECT * FROM " + from);
    }

    /** Sets the SQL expression for a row's site, before {@link #in(OrgScope)}. Without it, a grant on a site matches no row. */
    public ListQuery withSite(String column) {
        siteColumn = column;
        return this;
    }

    /** Lets a grant on an environment match all rows of its app. Call it before {@link #in(OrgScope)}. */
    public ListQuery sharedByEnvs() {
        sharedByEnvs = true;
        return this;
    }

    /**
     * Restricts a view of aggregates to the org. A token bound to a project, app or environment sees only that
     * resource, its contents and its ancestors. So does a caller who has the scope only by grants.
     */
    public ListQuery in(OrgScope org) {
        equal("org_id", org.orgId());
        TokenBinding binding = org.binding();
        if (binding != null && binding.narrow()) {
            String below = "TRUE";
            below = level("env_id", binding.env(), below);
            below = level("app_id", binding.app(), below);
            below = level("project_id", binding.project(), below);
            where.append(" AND ").append(below);
        }
        if (!org.reach().isWholeOrg()) {
            where.append(" AND (FALSE");
            org.reach().parts().forEach(part -> where.append(" OR ").append(granted(part)));
            where.append(')');
        }
        return this;
    }

    private String granted(Location part) {
        Owner owner = part.owner();
        if (part.siteId() != null) {
            return siteColumn == null ? "FALSE" : equality(siteColumn, part.siteId());
        }
        String projectId = requireNonNull(owner.projectId());
        if (owner.appId() == null) {
            return equality("project_id", projectId);
        }
        String inside = owner.envId() == null || sharedByEnvs
                ? equality("app_id", owner.appId())
                : equality("env_id", owner.envId());
        return String.join(" OR ", inside, equality("id", projectId), equality("id", owner.appId()));
    }

    private String equality(String column, Object value) {
        String name = "p" + bindings.size();
        bindings.put(name, value);
        return column + " = :" + name;
    }

    private String level(String column, @Nullable String id, String below) {
        if (id == null) {
            return below;
        }
        String name = "p" + bindings.size();
        bindings.put(name, id);
        return "(" + column + " IS NULL OR (" + column + " = :" + name + " AND " + below + "))";
    }

    public ListQuery equal(String column, Object value) {
        where.append(" AND ").append(equality(column, value));
        return this;
    }

    /** Matches any of these values. An empty set matches nothing. */
    public ListQuery in(String column, Set<String> values) {
        List<String> marks = new ArrayList<>();
        for (String value : values) {
            String name = "p" + bindings.size();
            marks.add(":" + name);
            bindings.put(name, value);
        }
        where.append(marks.isEmpty() ? " AND FALSE" : " AND " + column + " IN (" + String.join(", ", marks) + ")");
        return this;
    }

    /**
     * Filters a text column by the query parameter of the same name. A repeated parameter matches any of its values.
     */
    public ListQuery filter(Call call, String name) {
        return filter(call, name, name);
    }

    public ListQuery filter(Call call, String parameter, String column) {
        List<String> values = call.parameters(parameter);
        if (!values.isEmpty()) {
            in(column, new TreeSet<>(values));
        }
        return this;
    }

    /** Binds a parameter that the {@code from} clause uses. */
    public ListQuery bind(String name, Object value) {
        bindings.put(name, value);
        return this;
    }

    /** Excludes deleted rows. */
    public ListQuery live() {
        where.append(" AND deleted_at IS NULL");
        return this;
    }

    /** Excludes deleted rows unless the request has {@code include_deleted=true}. */
    public ListQuery live(Call call) {
        return call.flag("include_deleted") ? this : live();
    }

    /** Runs the query. The cursor is the {@code id} of the last item. */
    public Reply page(Call call, Handle handle, RowMapper<ObjectNode> mapper) {
        return rows(call, handle, mapper, item -> item.path("id").textValue()).reply(item -> item);
    }

    /** One page of rows, for responses that are completed after the connection is released. */
    public record Rows<T>(List<T> items, @Nullable String nextCursor) {
        public Reply reply(Function<T, ObjectNode> response) {
            return Reply.page(items.stream().map(response).toList(), nextCursor);
        }
    }

    public <T> Rows<T> rows(Call call, Handle handle, RowMapper<T> mapper, Function<T, String> id) {
        PageRequest page = call.page();
        String after = page.after();
        String sql = select + " WHERE " + where
                + (after == null ? "" : " AND id " + (page.descending() ? "<" : ">") + " :after") + " ORDER BY id "
                + (page.descending() ? "DESC" : "ASC") + " LIMIT :limit";
        Query query = handle.createQuery(sql).bind("limit", page.limit() + 1);
        if (after != null) {
            query.bind("after", after);
        }
        bindings.forEach(query::bind);
        List<T> rows = query.map(mapper).list();
        if (rows.size() <= page.limit()) {
            return new Rows<>(rows, null);
        }
        List<T> items = rows.subList(0, page.limit());
        return new Rows<>(items, page.cursorAfter(id.apply(items.getLast())));
    }
}
