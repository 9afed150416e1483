package io.rialto.node.backup.service;

import io.rialto.node.backup.retention.BackupMark;
import io.rialto.node.backup.retention.KnownMarks;
import io.rialto.node.backup.retention.MarkRemoval;
import io.rialto.proto.cluster.BackupMarksReply;

/** Converts backup marks to and from their message. */
final class BackupMarkProtos {
  private BackupMarkProtos() {}

  static BackupMarksReply.Builder toReply(KnownMarks known) {
    BackupMarksReply.Builder reply = BackupMarksReply.newBuilder();
    for (BackupMark mark : known.marks()) {
      reply
          .addMarksBuilder()
          .setHost(mark.host())
          .setFolder(mark.folder())
          .setLastLogIndex(mark.logIndex())
          .setTimeMillis(mark.timeMillis())
          .setEveryMillis(mark.everyMillis())
          .setPreviousTimeMillis(mark.previousMillis())
          .setVersion(mark.version());
    }
    for (MarkRemoval removal : known.removals()) {
      reply
          .addRemovalsBuilder()
          .setHost(removal.host())
          .setFolder(removal.folder())
          .setLastLogIndex(removal.logIndex())
          .setVersion(removal.version());
    }
    return reply;
  }

  static KnownMarks fromReply(BackupMarksReply reply) {
    return new KnownMarks(
        reply.getMarksList().stream().map(BackupMarkProtos::mark).toList(),
        reply.getRemovalsList().stream().map(BackupMarkProtos::removal).toList());
  }

  private static BackupMark mark(BackupMarksReply.Mark mark) {
    return new BackupMark(
        mark.getHost(),
        mark.getFolder(),
        mark.getLastLogIndex(),
        mark.getTimeMillis(),
        mark.getEveryMillis(),
        mark.getPreviousTimeMillis(),
        mark.getVersion());
  }

  private static MarkRemoval removal(BackupMarksReply.Removal removal) {
    return new MarkRemoval(
        removal.getHost(), removal.getFolder(), removal.getLastLogIndex(), removal.getVersion());
  }
}
