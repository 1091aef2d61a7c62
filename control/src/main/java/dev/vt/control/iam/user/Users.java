package dev.vt.control.iam.user;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The facade for users: looks them up, and adds user events to another feature's batch. Thread-safe. */
public final class Users {
    private final StateReader state;

    public Users(StateReader state) {
        this.state = state;
    }

    public Optional<User> find(String id) {
        return one("id", id);
    }

    /** @param email a normalized address; see {@link Emails#normal} */
    public Optional<User> byEmail(String email) {
        return one("email", email);
    }

    private Optional<User> one(String column, String value) {
        return state.read(handle -> handle.createQuery("SELECT * FROM users WHERE " + column + " = :value")
                .bind("value", value)
                .map((row, context) -> User.of(row))
                .findOne());
    }

    /** Returns any enabled operator other than this user. */
    Optional<User> otherOperator(String userId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM users WHERE operator AND NOT disabled AND id <> :id ORDER BY id LIMIT 1")
                .bind("id", userId)
                .map((row, context) -> User.of(row))
                .findOne());
    }

    /** Returns the addresses of the first twenty enabled operators. */
    public List<String> operatorEmails() {
        return state.read(handle -> handle.createQuery(
                        "SELECT email FROM users WHERE operator AND NOT disabled ORDER BY id LIMIT 20")
                .mapTo(String.class)
                .list());
    }

    /** Returns whether any user exists, which means that the cluster is bootstrapped. */
    public boolean any() {
        return state.read(handle -> handle.createQuery("SELECT EXISTS (SELECT 1 FROM users)")
                .mapTo(Boolean.class)
                .one());
    }

    /** Adds a new operator to the batch of a bootstrap or recovery. */
    public static void addFirst(Draft draft, String userId, String email) {
        draft.expect(User.key(userId), 0);
        claimEmail(draft, userId, email);
        draft.append(encode(userId, new UserEvent.Created(email, null, true, "bootstrap")));
    }

    /** Adds a user on their first single sign-on. A group mapping stands for the invitation. */
    public static void addFromProvider(Draft draft, String userId, String email, @Nullable String displayName) {
        draft.expect(User.key(userId), 0);
        claimEmail(draft, userId, email);
        draft.append(encode(userId, new UserEvent.Created(email, displayName, false, "invite")));
    }

    /** Enables the user and makes them an operator. */
    public static void recover(Draft draft, User user) {
        draft.expect(user.key(), user.row().resourceVersion());
        draft.decided(
                UserDecider.decide(user.state(), new UserCommand.Recover(draft.newId("cred")), true),
                event -> encode(user.id(), event));
    }

    public Optional<ObjectNode> json(String id) {
        return find(id).map(User::json);
    }

    /**
     * Records that one of the user's credentials changed.
     *
     * @param kind {@code password}, {@code totp} or {@code recovery}
     */
    public static void credentialChanged(Draft draft, String userId, String kind, String credentialId) {
        draft.append(encode(userId, new UserEvent.CredentialChanged(kind, credentialId)));
    }

    static void claimEmail(Draft draft, String userId, String email) {
        draft.require(
                new Precondition.Claim("user_email", email, User.key(userId)),
                ErrorCode.NAME_TAKEN,
                "a user with this email address already exists");
    }

    static NewEvent encode(String userId, UserEvent event) {
        return UserEvent.CODEC.encode(User.key(userId), Owner.NONE, event);
    }
}
