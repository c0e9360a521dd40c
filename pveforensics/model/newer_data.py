"""What is known about the data that a failover left on the old node of a guest."""

import enum


class NewerData(enum.StrEnum):
    """The data counts as present until it is `GONE`. The values between that and `SHOWN` choose only words."""

    SHOWN = "shown"
    """The collected state shows that no run has reached the old node."""
    PRESUMED = "presumed"
    """No run was due before the logs ended."""
    MAY_BE_GONE = "may_be_gone"
    ROLLED_BACK = "rolled_back"
    """A run failed during its transfer, which may have discarded the data."""
    LIKELY_GONE = "likely_gone"
    GONE = "gone"


IN_DOUBT = (NewerData.MAY_BE_GONE, NewerData.ROLLED_BACK, NewerData.LIKELY_GONE)
"""With these values, no sentence says that the data exists."""
