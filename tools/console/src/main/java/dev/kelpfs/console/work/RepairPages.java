package dev.kelpfs.console.work;

import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Right;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.Visit;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.cluster.Health;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.PostponeRepair;
import java.io.IOException;
import java.util.function.Supplier;

/** What the masters repair by themselves, and what users change about that. */
public final class RepairPages {
    /** A repair that is broken off does not begin again before. */
    private static final int PUT_OFF_SECONDS = 3600;
    private static final int MEBI_SHIFT = 20;
    private static final long MOST_MEBIBYTES = 1 << 20;
    private static final long LARGEST_VOLUME = 0xffff_ffffL;

    private final MasterRpc masters;
    private final Supplier<Health> health;
    private final Runnable changed;

    /** @param changed is told that what {@code health} knows is out of date */
    public RepairPages(MasterRpc masters, Supplier<Health> health, Runnable changed) {
        this.masters = masters;
        this.health = health;
        this.changed = changed;
    }

    /** The address that its forms are sent to. */
    public Page changes() {
        return Page.of("repairs-change", "", Right.REPAIR, this::change);
    }

    /** A part of the page about repairs. */
    public Html section(LoginSession session) {
        return RepairTable.of(health.get(), session.may(Right.REPAIR));
    }

    private Response change(Visit visit) throws IOException {
        ChangeRepairsRequest.Builder request = ChangeRepairsRequest.newBuilder().setBy(visit.session().user());
        String change = visit.required("change");
        String command = "cluster.repairs -" + change;
        switch (change) {
            case "pause", "resume" -> request.setPaused(change.equals("pause"));
            case "first", "cancel" -> {
                long volume = number(visit, "volume", LARGEST_VOLUME);
                command += "=" + volume;
                if (change.equals("first")) request.setFirst((int) volume);
                else request.setPostpone(PostponeRepair.newBuilder().setVolumeId((int) volume).setSeconds(PUT_OFF_SECONDS));
            }
            case "MBps" -> {
                long speed = number(visit, "speed", MOST_MEBIBYTES);
                command += "=" + speed;
                request.setBytesPerSecond(speed << MEBI_SHIFT);
            }
            default -> throw new HttpException(400, "unknown repair action: " + change);
        }
        visit.changes(command);
        try {
            String result = masters.changeRepairs(request.build());
            return visit.done(Character.toUpperCase(result.charAt(0)) + result.substring(1) + " (" + command + ")", "repairs");
        } catch (ServerCallException refused) {
            throw new HttpException(409, String.valueOf(refused.getMessage()));
        } finally {
            changed.run();
        }
    }

    private static long number(Visit visit, String field, long most) throws IOException {
        String text = visit.required(field);
        if (text.matches("[0-9]{1,10}") && Long.parseLong(text) <= most) return Long.parseLong(text);
        throw new HttpException(400, field + " must be a number no greater than " + most + ", got " + text);
    }
}
