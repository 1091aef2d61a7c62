package dev.vt.eventlog.raft;

import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;

/** A Ratis snapshot that has no files. It only records the last entry that the database is known to have on disk. */
record DatabaseMark(TermIndex position) implements SnapshotInfo {
    @Override
    public TermIndex getTermIndex() {
        return position;
    }

    @Override
    public List<FileInfo> getFiles() {
        return List.of();
    }
}
