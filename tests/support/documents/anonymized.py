"""Words a single sentence as the brief of a report would."""

from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, state


class BriefWriter(Anonymizer):
    def __init__(self, document):
        self._report = StoryReport(document)
        super().__init__(self._report)

    def prose(self, sentence):
        statement = state(StoryPart.EVENTS, StatementKind.EVENT, StoryBasis.LOGGED, sentence)
        return self.word(self._report.private_names.mark(statement))
